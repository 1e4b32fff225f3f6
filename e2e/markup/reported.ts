import type { Locator, Page } from '@playwright/test';
import type { ConfirmRequest } from '../../src/sdk/protocol';
import { addStream, generateCluster, nodeOf } from '../../src/testing/scripted-server/cluster';
import type { ScriptedServer } from '../../src/testing/scripted-server/scripted-server';
import { startFrameService } from '../support/frame-tokens';
import { embed, type Embedded, type Host } from '../support/host';
import { startScriptedWorld } from '../support/scripted';
import { stopServices } from '../support/service';
import { expect } from '../support/test';
import { marked, type Witness } from './witness';

export const reportedFields = 46;

/** The service refuses these characters in a token's account. */
const tenantOf = (text: string) => marked(text.replaceAll(/[:*>]/g, '_'), 'tenant');

/** Names are the bare text, because a mark would make `__proto__` harmless. Real servers would refuse most of them. */
function clusterWith(text: string) {
  const as = (field: string) => marked(text, field);
  const servers = ['n1', 'n2', text];
  const cluster = generateCluster({
    name: text,
    servers,
    streams: 0,
    accounts: ['APP', text, tenantOf(text)],
    imports: ['APP'],
  });
  const started = Date.now() - 60_000;
  const client = { lang: as('language'), authorized_user: as('user'), ip: as('address') };
  Object.assign(nodeOf(cluster, text), {
    tags: [as('tag')],
    unwell: [{ type: 'JETSTREAM', error: as('health') }],
    clients: [
      { cid: 1, started, account: 'APP', more: { name: as('client'), ...client } },
      { cid: 3, started, account: 'APP', more: { lang: 'go', version: as('library') } },
      { cid: 2, started, account: 'APP', reason: as('closeReason'), more: client },
    ],
  });
  addStream(cluster, text, text, servers, { consumers: [text] });
  const config = {
    description: as('purpose'),
    filter_subject: as('filter'),
    deliver_subject: as('deliverSubject'),
    deliver_group: as('deliverGroup'),
    metadata: { [as('consumerKey')]: as('consumerValue') },
  };
  addStream(cluster, 'APP', 'PLAIN', servers, {
    description: as('description'),
    consumers: ['plain'],
    consumerStates: new Map([['plain', { config }]]),
    config: {
      subjects: [as('subject')],
      sources: [{ name: as('source') }],
      placement: { tags: [as('placement')] },
      metadata: { [text]: 'x' },
      subject_transform: { dest: as('transform') },
      [as('setting')]: as('settingValue'),
    },
  }).lastSeq = 1;
  addStream(cluster, 'APP', 'OFFLINE', []).offline = as('offline');
  addStream(cluster, 'APP', 'BROKEN', ['n1']).lastSeq = 1;
  return cluster;
}

function spoilReplies({ switches }: ScriptedServer, text: string) {
  const as = (field: string) => marked(text, field);
  const inJson = (field: string) => JSON.stringify(as(field)).slice(1, -1);
  const failing = (field: string) => () => JSON.stringify({ error: { code: 500, description: as(field) } });
  switches.spoil.push(
    { pattern: '>', spoiler: (reply) => reply.replaceAll('S-R3F-PLAIN', () => inJson('group')) },
    { pattern: 'APP.$JS.API.STREAM.MSG.GET.BROKEN', spoiler: failing('queryError') },
    { pattern: 'APP.$JS.API.STREAM.PURGE.PLAIN', spoiler: failing('actionError') },
  );
}

/** Shows one text in every field that servers report, or that a token or a host supplies. */
export async function showReported(page: Page, host: Host, witness: Witness, text: string): Promise<void> {
  const world = await startScriptedWorld(clusterWith(text));
  try {
    spoilReplies(world.server, text);
    const service = await startFrameService(world.serviceOptions('admin'), host.origins);
    // The service refuses a name with a colon.
    const person = marked(text.replaceAll(':', ';'), 'person');
    const embedded = await embed(page, host, {
      src: service.url,
      scopes: ['read', 'messages', 'stream-delete'],
      chrome: 'full',
      height: 1600,
      getToken: () => service.issue({ name: person }),
      onConfirm: ({ action }: ConfirmRequest) => action === 'streamPurge',
    });
    await expect.poll(embedded.state).toBe('live');
    const visit = { witness, text, embedded, ...navigator(embedded) };
    await showNames(visit);
    await showDetails(visit);
    await showAction(visit, person);
    // Last, because less is polled and offered once a server's version is unknown.
    const version = JSON.stringify(marked(text, 'version'));
    const spoiler = (reply: string) => reply.replace('"ver":"2.15.1"', () => `"ver":${version}`);
    world.server.switches.spoil.push({ pattern: '>', server: text, spoiler });
    await visit.go(['servers', text]);
    await witness.sees(text, visit.main, 'version');
    await embedded.call('navigate', `/${encodeURIComponent(text)}`);
    await expect.poll(embedded.codes).toContain('bad-route');
    await embedded.call('destroy');

    const account = tenantOf(text);
    const route = `/accounts/${encodeURIComponent(account)}`;
    const tenant = await embed(page, host, { src: service.url, route, getToken: () => service.issue({ account }) });
    await witness.reads(text, 'tenant', textsOf(tenant.frame.getByRole('heading', { level: 1 })), account);
    await tenant.call('destroy');

    // What a host's function throws stays in the host.
    const refused = await embed(page, host, { src: service.url, getToken: () => Promise.reject(new Error(text)) });
    await expect.poll(refused.codes).toContain('token-unavailable');
    await expect(refused.frame.locator('body')).not.toContainText(text);
  } finally {
    await page.goto('about:blank');
    await stopServices();
    await world.dispose();
  }
}

function navigator(embedded: Embedded) {
  return {
    main: embedded.frame.getByRole('main'),
    go: (path: readonly string[], search: Record<string, string> = {}) =>
      embedded.call('navigate', `/${path.map(encodeURIComponent).join('/')}?${String(new URLSearchParams(search))}`),
  };
}

interface Visit extends ReturnType<typeof navigator> {
  readonly witness: Witness;
  readonly text: string;
  readonly embedded: Embedded;
}

const textsOf = (place: Locator) => () => place.allInnerTexts();

async function showNames({ witness, text, embedded, main, go }: Visit) {
  const reads = (field: string, place: Locator, expected = text) =>
    witness.reads(text, field, textsOf(place), expected);
  await witness.reads(text, 'cluster', () => embedded.statuses.at(-1)?.cluster);

  await go(['servers', text]);
  await reads('server', main.getByTestId('server-title'));
  await witness.sees(text, main, 'tag', 'health');
  await go(['accounts', text]);
  await reads(
    'account',
    main.getByRole('heading', { level: 1 }).filter({ hasNot: embedded.frame.getByTestId('server-title') }),
  );

  await go(['streams'], { filter: text });
  await witness.reads(text, 'routeFilter', () => main.getByRole('searchbox').inputValue());
  await reads('streamRow', main.getByTestId('stream-row'));
  await go(['streams', 'APP', marked(text, 'routeName')]);
  await witness.sees(text, main, 'routeName');

  await go(['streams', text, text], { lag: 'shown' });
  await reads('stream', main.getByTestId('stream-title'));
  await witness.reads(text, 'hostTitle', () => embedded.navigated.at(-1)?.title);
  await reads('replica', main.getByTestId('copy-row'));
  await reads('consumerRow', main.getByTestId('consumer-row'));
  await reads('chartLegend', main.getByRole('region', { name: /lag/i }));
  await main.getByRole('button', { name: 'Delete…' }).click();
  const dialog = embedded.frame.getByRole('dialog');
  await reads('dialogTitle', dialog.getByRole('heading', { level: 2 }), `Delete stream: ${text}`);
  await reads('typedName', dialog.getByText(/^Type /), `Type ${text} `);
  await go(['streams', text, text, 'consumers', text]);
  await reads('consumer', main.getByTestId('consumer-title'));
  await go(['meta']);
  await reads('metaPeer', main.getByTestId('meta-peer'));
  await go(['topology']);
  await witness.reads(text, 'graphLabel', () => main.locator('svg').evaluateAll(labelsIn));
}

function labelsIn(graphs: readonly Element[]) {
  return graphs.flatMap((graph) => [...graph.querySelectorAll('[aria-label]')].map(({ ariaLabel }) => ariaLabel));
}

async function showDetails({ witness, text, main, go }: Visit) {
  const inJson = (value: string) => JSON.stringify(value);
  const readsJson = (field: string, value = marked(text, field)) =>
    witness.reads(text, field, textsOf(main), inJson(value));
  await go(['streams', 'APP', 'PLAIN']);
  await witness.sees(text, main, 'description', 'subject', 'source', 'placement', 'setting', 'group');
  await readsJson('settingValue');
  await readsJson('transform');
  await witness.reads(text, 'metadataKey', textsOf(main), `metadata.${text}\n`);
  await go(['streams', 'APP', 'PLAIN', 'consumers', 'plain']);
  await witness.sees(text, main, 'purpose', 'filter', 'deliverSubject', 'deliverGroup');
  await readsJson('consumerKey');
  await readsJson('consumerValue');
  await go(['streams', 'APP', 'OFFLINE']);
  await witness.sees(text, main, 'offline');
  await go(['streams', 'APP', 'BROKEN', 'messages'], { message: '1' });
  await witness.sees(text, main, 'queryError');
  await go(['clients'], { view: 'connections' });
  await witness.sees(text, main, 'client');
  await main.getByRole('button', { name: 'Columns' }).click();
  for (const name of ['User', 'Library']) await main.getByRole('checkbox', { name, exact: true }).check();
  await witness.sees(text, main, 'language', 'library', 'user', 'address');
  await go(['clients'], { view: 'closed' });
  await witness.sees(text, main, 'closeReason');
}

async function showAction({ witness, text, embedded, main, go }: Visit, person: string) {
  await go(['streams', 'APP', 'PLAIN']);
  await main.getByRole('button', { name: 'Purge…' }).click();
  const dialog = embedded.frame.getByRole('dialog');
  await dialog.getByLabel('Confirmation').fill('PLAIN');
  await dialog.getByRole('button', { name: 'Purge PLAIN' }).click();
  await witness.sees(text, dialog, 'actionError');
  await witness.reads(text, 'hostAudit', () => embedded.audits.at(-1)?.actor, person);
  await go(['activity']);
  await witness.reads(text, 'person', textsOf(main), person);
}
