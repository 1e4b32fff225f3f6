import type { Locator, Page } from '@playwright/test';
import type { ConfirmRequest } from '#sdk/protocol.ts';
import { chooseAction, openStreamTab } from '#e2e/support/action-menu.ts';
import { startFrameService } from '#e2e/support/frame-tokens.ts';
import { embed, type Embedded, type Host } from '#e2e/support/host.ts';
import { startScriptedWorld } from '#e2e/support/scripted.ts';
import { stopServices } from '#e2e/support/service.ts';
import { expect } from '#e2e/support/test.ts';
import { addToReplies } from './replies.ts';
import { clusterWith, spoilReplies, tenantOf } from './reported-cluster.ts';
import { routeOf, type Search } from './visit.ts';
import { openWall } from './wall.ts';
import { attributesOf, marked, textsOf, type Witness } from './witness.ts';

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
      confirmAction: ({ action }: ConfirmRequest) => action === 'streamPurge',
    });
    await expect.poll(embedded.state).toBe('live');
    const visit = { witness, text, embedded, ...navigator(embedded) };
    await showNames(visit);
    await showAssets(visit);
    await showConnections(visit);
    await showAction(visit, person);
    await showFinding(visit);
    // Last, because less is polled and offered once a server's version is unknown.
    addToReplies(world.server, '>', { server: () => ({ ver: marked(text, 'version'), id: marked(text, 'id') }) }, text);
    await showRestart(visit);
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

    const wall = await openWall(page, service);
    await witness.reads(text, 'wallCluster', textsOf(wall.locator('header')));
    await witness.reads(text, 'wallEvidence', textsOf(wall.getByTestId('wall-fact')), marked(text, 'offline'));
  } finally {
    await page.goto('about:blank');
    await stopServices();
    await world.dispose();
  }
}

function navigator(embedded: Embedded) {
  return {
    main: embedded.frame.getByRole('main'),
    go: (path: readonly string[], search?: Search) => embedded.call('navigate', `/${routeOf(path, search)}`),
  };
}

interface FrameVisit extends ReturnType<typeof navigator> {
  readonly witness: Witness;
  readonly text: string;
  readonly embedded: Embedded;
}

async function showNames({ witness, text, embedded, main, go }: FrameVisit) {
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
  await reads('chartLegend', main.getByRole('region', { name: /lag/i }));
  await openStreamTab(main, 'Consumers');
  await reads('consumerRow', main.getByTestId('consumer-row'));
  await chooseAction(main, 'Delete…');
  const dialog = embedded.frame.getByRole('dialog');
  await reads('dialogTitle', dialog.getByRole('heading', { level: 2 }), `Delete stream: ${text}`);
  await reads('typedName', dialog.getByText(/^Type /), `Type ${text} `);
  await go(['streams', text, text, 'consumers', text]);
  await reads('consumer', main.getByTestId('consumer-title'));
  await go(['meta']);
  await reads('metaPeer', main.getByTestId('meta-peer'));
  await go(['topology']);
  await witness.reads(text, 'graphLabel', attributesOf(main.locator('svg [aria-label]'), 'aria-label'));
  await witness.sees(text, main, 'route', 'routeCompression', 'leaf', 'leafAccount', 'leafCompression', 'gateway');
}

async function showAssets({ witness, text, main, go }: FrameVisit) {
  const inJson = (value: string) => JSON.stringify(value);
  const readsJson = (field: string, value = marked(text, field)) =>
    witness.reads(text, field, textsOf(main), inJson(value));
  await go(['streams', 'APP', 'PLAIN', 'configuration']);
  await witness.sees(text, main, 'description', 'subject', 'source', 'placement', 'setting', 'group', 'accountName');
  const titles = attributesOf(main.locator('bdi[title]'), 'title');
  await witness.reads(text, 'nameTitle', titles, marked(text, 'source'));
  await readsJson('settingValue');
  await readsJson('transform');
  await readsJson('republish');
  await witness.reads(text, 'metadataKey', textsOf(main), `metadata.${text}\n`);
  await go(['streams', 'APP', 'PLAIN', 'consumers', 'plain']);
  await witness.sees(text, main, 'purpose', 'filter', 'deliverSubject', 'deliverGroup');
  await readsJson('consumerKey');
  await readsJson('consumerValue');
  await go(['streams', 'APP', 'PLAIN', 'consumers', 'pinned']);
  await witness.sees(text, main, 'ackPolicy', 'deliverPolicy', 'priorityGroup', 'pinnedClient');
  await go(['streams', 'APP', 'COPY']);
  await witness.sees(text, main, 'mirror', 'externalApi', 'sourceError');
  await openStreamTab(main, 'Configuration');
  await witness.sees(text, main, 'placementCluster');
  await go(['streams', 'APP', 'OFFLINE']);
  await witness.sees(text, main, 'offline');
  await go(['streams', 'APP', 'BROKEN', 'messages'], { message: '1' });
  await witness.sees(text, main, 'queryError');
  await go(['placement'], { at: 'n2/APP/BROKEN' });
  await witness.sees(text, main, 'uniqueTag');
}

async function showConnections({ witness, text, main, go }: FrameVisit) {
  await go(['accounts', 'IDLE']);
  await witness.sees(text, main, 'trafficName');
  await go(['accounts', 'APP']);
  await witness.reads(text, 'tier', textsOf(main.getByRole('heading', { name: /^JetStream limits/ })));
  await go(['access']);
  await witness.sees(text, main, 'ownUser', 'ownName', 'ownAccount', 'allowed', 'denied');
  await go(['clients'], { view: 'connections' });
  await witness.sees(text, main, 'client');
  await main.getByRole('button', { name: 'Columns' }).click();
  for (const name of ['User', 'Library']) await main.getByRole('checkbox', { name, exact: true }).check();
  await witness.sees(text, main, 'language', 'library', 'user', 'address');
  await go(['clients'], { view: 'closed' });
  await witness.sees(text, main, 'closeReason');
}

async function showAction({ witness, text, embedded, main, go }: FrameVisit, person: string) {
  await go(['streams', 'APP', 'PLAIN']);
  await chooseAction(main, 'Purge…');
  const dialog = embedded.frame.getByRole('dialog');
  await dialog.getByLabel('Confirmation').fill('PLAIN');
  await dialog.getByRole('button', { name: 'Purge PLAIN' }).click();
  await witness.sees(text, dialog, 'actionError');
  await witness.reads(text, 'hostAudit', () => embedded.audits.at(-1)?.actor, person);
  await go(['activity']);
  await witness.reads(text, 'person', textsOf(main), person);
  await witness.reads(text, 'auditOutcome', textsOf(main.getByTestId('change-row')), marked(text, 'actionError'));
}

async function showFinding({ witness, text, main, go }: FrameVisit) {
  await go(['overview']);
  await witness.reads(text, 'findingReason', textsOf(main.getByTestId('finding')), marked(text, 'offline'));
}

async function showRestart({ witness, text, main, go }: FrameVisit) {
  await go(['servers', text]);
  await witness.sees(text, main, 'version', 'id');
  const tooltips = attributesOf(main.getByTestId('chart-marker'), 'title');
  await witness.reads(text, 'chartTooltip', tooltips);
}
