// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { addStream, generateCluster, nodeOf, restart } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { cutRoute } from '#testing/scripted-server/links.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const textOf = (id: string) => screen.getByTestId(id).textContent;
const marked = (id: string, attributes: string) =>
  document.querySelector<HTMLElement>(`[data-testid="${id}"]${attributes}`)!;
const allMarked = (id: string, attributes: string) => document.querySelectorAll(`[data-testid="${id}"]${attributes}`);
const mainText = () => document.querySelector('main')?.textContent;
const says = (text: string) => until(() => expect(mainText()).toContain(text));

/** Reduces a response to what a request for streams only would return. */
const withoutDetails = (json: unknown): unknown =>
  JSON.parse(JSON.stringify(json), (_key, value: unknown) =>
    typeof value === 'object' && value !== null && 'consumer_detail' in value
      ? { ...value, config: undefined, consumer_detail: undefined }
      : value,
  );

const advisory = (type: string, fields: object) => ({
  type: `io.nats.jetstream.advisory.v1.${type}`,
  id: type,
  timestamp: new Date().toISOString(),
  ...fields,
});

describe('the console during a failure', () => {
  it('marks a late server, but counts it as responding and keeps the verdict', async () => {
    const cluster = demoCluster();
    await openConsole(code, cluster, 'overview');
    await until(() => expect(textOf('overview-sentence')).toBe('Healthy'));
    nodeOf(cluster, 'n3').up = false;
    const row = marked('server-row', '[data-server="n3"]');
    await until(() => within(row).getByText('late'));
    expect(row.dataset['state']).toBe('unknown');
    expect(textOf('answered')).toBe('5/5 responding1 late');
    expect(textOf('overview-sentence')).toBe('Healthy');
    await until(() => expect(textOf('answered')).toBe('4/5 respondingn3'));
  });

  it('takes the green from the streams of a late server, and nothing else', async () => {
    const cluster = demoCluster();
    addStream(cluster, 'APP', 'A_HERE', ['n3']);
    addStream(cluster, 'APP', 'A_ELSEWHERE', ['n1']);
    await openConsole(code, cluster, 'streams?filter=A_');
    const shown = (name: string) => marked('stream-row', `[data-stream="${name}"]`).dataset;
    await until(() => expect(shown('A_HERE')['state']).toBe('ok'));
    nodeOf(cluster, 'n3').up = false;
    await until(() => expect(textOf('answered')).toContain('1 late'));
    expect(shown('A_HERE')).toMatchObject({ state: 'unknown', health: 'healthy', leader: 'n3' });
    expect(shown('A_ELSEWHERE')['state']).toBe('ok');
  });

  it.each([
    ['kv', 'bucket-row'],
    ['consumers', 'consumer-row'],
  ])('takes the green from the list of %s too', async (path, row) => {
    const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'] });
    addStream(cluster, 'APP', 'KV_here', ['n3'], { consumers: ['reader'] });
    await openConsole(code, cluster, path);
    await until(() => expect(marked(row, '').dataset['state']).toBe('ok'));
    nodeOf(cluster, 'n3').up = false;
    await until(() => expect(textOf('answered')).toContain('1 late'));
    expect(marked(row, '').dataset['state']).toBe('unknown');
  });

  it('keeps the plan and the typed confirmation of a removal while another server is late', async () => {
    const cluster = demoCluster();
    addStream(cluster, 'APP', 'SHARED', ['n2', 'n3']);
    await openConsole(code, cluster, 'servers/n3/take-out');
    nodeOf(cluster, 'n3').up = false;
    fireEvent.click(await until(() => screen.getByText('Remove it without a new server…')));
    const wanted = await until(() => /will be lost: (n3 \d+)/.exec(document.body.textContent)![1]);
    fireEvent.change(screen.getByLabelText('Confirmation'), { target: { value: wanted } });
    const isDisabled = () =>
      screen.getByText('Remove n3', { selector: 'button' }).getAttribute('aria-disabled') === 'true';
    await until(() => expect(isDisabled()).toBe(false));

    nodeOf(cluster, 'n2').up = false;
    await until(() => expect(textOf('answered')).toContain('1 late'));
    await pass(1500);
    expect(screen.getByLabelText<HTMLInputElement>('Confirmation').value).toBe(wanted);
    expect(isDisabled()).toBe(false);
  });

  it('lists health check errors on the server page, and links each to its stream', async () => {
    const cluster = demoCluster();
    const error = "JetStream stream 'APP > AUDIT' is not current: stream write error: no space left on device";
    nodeOf(cluster, 'n2').unwell = [{ type: 'STREAM', account: 'APP', stream: 'AUDIT', error }];
    const { goTo, address } = await openConsole(code, cluster, 'overview');
    await until(() => expect(textOf('overview-sentence')).toBe('Critical'));
    await goTo('servers/n2');
    await until(() => expect(textOf('health-reasons')).toContain('n2 is failing its health check'));
    fireEvent.click(within(screen.getByTestId('health-reasons')).getByRole('link', { name: error }));
    await until(() => expect(address()).toContain('streams/APP/AUDIT'));
    await goTo('servers/n1');
    await until(() => expect(textOf('server-title')).toContain('n1'));
    await until(() => screen.getByText('Health check'));
    expect(screen.queryByTestId('health-reasons')).toBeNull();
  });

  it('lists a full disk as a problem, and links activity entries to their server or stream', async () => {
    const cluster = demoCluster();
    const { goTo, address, emit } = await openConsole(code, cluster, 'overview');
    await until(() => expect(textOf('overview-sentence')).toBe('Healthy'));
    const n3 = nodeOf(cluster, 'n3');
    n3.disabled = true;
    emit({
      subject: '$JS.EVENT.ADVISORY.SERVER.OUT_OF_STORAGE',
      json: advisory('server_out_of_space', { server: 'n3', server_id: n3.id, stream: 'AUDIT', cluster: 'C1' }),
    });
    await until(() =>
      expect(marked('finding', '[data-code="outOfStorage"]').textContent).toContain('n3 is out of disk space'),
    );
    await goTo('activity');
    // The simulated cluster sends no audit advisories. Conclave finds that out once it listens to the accounts.
    await until(() => expect(textOf('advisories-missing')).toContain('cannot see what clients do in APP'));
    emit({
      subject: 'APP.$JS.EVENT.ADVISORY.STREAM.SNAPSHOT_COMPLETE.AUDIT',
      json: advisory('snapshot_complete', { stream: 'AUDIT', error: 'flow control timeout' }),
    });
    const entry = (kind: string) => marked('activity', `[data-kind="${kind}"]`);
    await until(() => within(entry('outOfStorage')).getByRole('link', { name: 'n3' }));
    await until(() => expect(entry('backupFailed').textContent).toContain('flow control timeout'));
    fireEvent.click(within(entry('backupFailed')).getByRole('link', { name: 'APP/AUDIT' }));
    await until(() => expect(address()).toContain('streams/APP/AUDIT'));
  });

  it('shows the reason that the servers report for an offline stream and its consumer', async () => {
    const cluster = demoCluster();
    const reason = 'unsupported - required API level: 4, current API level: 2';
    addStream(cluster, 'APP', 'NEWER', []).offline = reason;
    const { goTo } = await openConsole(code, cluster, 'streams');
    const row = () => marked('stream-row', '[data-stream="NEWER"]').textContent;
    await until(() => expect(row()).toContain(reason));
    expect(row()).toContain('unavailable');
    await goTo('streams/APP/NEWER');
    await says(`The servers store this stream but are not running it: ${reason}`);
    fireEvent.click(screen.getByRole('link', { name: 'Configuration' }));
    await says('Configuration unknown: no responding server');
    await goTo('streams/APP/NEWER/consumers/READER');
    await says('The servers are not running this consumer');
    await says(`consumer is offline: ${reason}`);
  });

  it('keeps an outage on the overview and the activity page after it has ended', async () => {
    const cluster = demoCluster();
    addStream(cluster, 'APP', 'LONELY', ['n3']);
    const { address } = await openConsole(code, cluster, 'overview');
    await until(() => expect(textOf('overview-sentence')).toBe('Healthy'));
    nodeOf(cluster, 'n3').up = false;
    await until(() => expect(textOf('latest-incident')).toMatch(/Outage.*ongoing/));
    restart(cluster, 'n3');
    await until(() => expect(textOf('latest-incident')).not.toContain('ongoing'));
    fireEvent.click(screen.getByTestId('latest-incident'));
    const incident = await until(() => screen.getByTestId('incident'));
    expect(incident.dataset['state']).toBe('ended');
    expect(incident.textContent).toMatch(/streams? unavailable.*streams degraded/);
    expect(within(incident).getByRole('link', { name: 'n3' }).getAttribute('href')).toMatch(/servers\/n3\?from=/);
    fireEvent.click(within(incident).getByRole('link', { name: 'APP/LONELY' }));
    await until(() => expect(address()).toContain('streams/APP/LONELY'));
  });

  it('no longer counts a replica as behind once it has caught up', async () => {
    const cluster = demoCluster();
    const { behind } = addStream(cluster, 'APP', 'SLOW', ['n1', 'n2', 'n3']);
    behind.set('n3', 50);
    await openConsole(code, cluster, 'lag');
    const region = (name: RegExp) => screen.getByRole('region', { name });
    const rowsIn = (name: RegExp) => within(region(name)).queryAllByTestId('lag-row');
    await until(() => screen.getByTestId('lag-row'));
    expect(rowsIn(/^Behind now/)).toHaveLength(1);
    const now = region(/^Behind now/);
    behind.clear();
    await until(() => expect(now.textContent).toMatch(/Behind now\s*0/));
    expect(rowsIn(/^Behind now/)).toHaveLength(0);
    expect(rowsIn(/^Caught up in the last hour/)).toHaveLength(1);
  });

  it('opens Failure impact with the weakest case, and leaves it empty once that is cleared', async () => {
    await openConsole(code, demoCluster(), 'what-if');
    await until(() => {
      const weakest = screen.getAllByTestId('stopping-set')[0]!.dataset['servers'];
      expect(screen.getByTestId('what-if').dataset['servers']).toBe(weakest);
    });
    fireEvent.click(screen.getByRole('button', { name: 'Clear' }));
    await until(() => screen.getByRole('region', { name: 'No servers selected' }));
  });

  it('shows a replica’s lag in its placement cell as it shrinks, until it is in sync', async () => {
    const cluster = demoCluster();
    const { behind } = addStream(cluster, 'APP', 'SLOW', ['n1', 'n2', 'n3']);
    behind.set('n3', 50);
    await openConsole(code, cluster, 'placement');
    const cell = () => marked('placement-cell', '[data-stream="SLOW"][data-server="n3"]').dataset;
    await until(() => expect(cell()).toMatchObject({ messagesBehind: '50', state: 'behind' }));
    behind.set('n3', 20);
    await until(() => expect(cell()['messagesBehind']).toBe('20'));
    behind.clear();
    await until(() => expect(cell()['state']).toBe('follower'));
  });

  it('marks missing and one-way routes, and lists a slow server once', async () => {
    const cluster = generateCluster({ servers: 6, streams: 2, accounts: 1 });
    cutRoute(cluster, 'n1', 'n3');
    cluster.links.cut.add('n2 n4');
    cluster.links.rtt = (from, to) => (from === 'n6' || to === 'n6' ? 48 : 0.4);
    await openConsole(code, cluster, 'topology');
    await until(() => expect(marked('topology-headline', '').dataset).toMatchObject({ missing: '1', oneWay: '1' }));
    for (const drawn of ['topology-link', 'topology-row']) {
      await until(() => expect(allMarked(drawn, '[data-outlier="true"]')).toHaveLength(5));
      expect(marked(drawn, '[data-link-state="missing"]').dataset).toMatchObject({ state: 'crit', to: 'n3' });
      expect(marked(drawn, '[data-link-state="oneWay"]').dataset['state']).toBe('warn');
    }
    expect(screen.getByRole('button', { name: /^n6/ }).textContent).toMatch(/n6\s*5 links: slow/);
    fireEvent.click(marked('topology-row', '[data-link-state="oneWay"]'));
    await until(() => expect(textOf('link-details')).toContain('Reported by n4 but not by n2, which is responding.'));
  });
});

describe('the console while it loads', () => {
  it('shows the progress of the accounts, and does not report the cluster as healthy', async () => {
    const servers = ['n1', 'n2', 'n3'];
    const accounts = Array.from({ length: 12 }, (_, index) => `TENANT_${index}`);
    const cluster = generateCluster({ servers, streams: 0, accounts });
    // Too many replicas for one response, so each account is requested separately.
    for (const account of accounts) for (let n = 0; n < 100; n += 1) addStream(cluster, account, `S${n}`, servers);
    let unanswered = '$SYS.REQ.ACCOUNT.TENANT_7.JSZ';
    const { goTo } = await openConsole(code, cluster, 'overview', (subject, json) =>
      subject === unanswered ? null : json,
    );
    const verdict = () => screen.getByTestId('overview-sentence').dataset['state'];
    await until(() => expect(marked('reading', '').textContent).toBe('Loading streams: 92%'));
    expect(verdict()).toBe('unknown');
    expect(textOf('overview-reasons')).toContain('Streams are loading (92%).');
    await goTo('streams/TENANT_1/NONE');
    await until(() => screen.getByRole('link', { name: 'All streams' }));
    await goTo('streams/TENANT_7/S1');
    await until(() => expect(document.querySelector('h1')?.textContent).toBe('S1'));
    expect(screen.queryByRole('link', { name: 'All streams' })).toBeNull();
    await goTo('overview');
    unanswered = '';
    await until(() => expect(verdict()).toBe('ok'));
    expect(marked('reading', '')).toBeNull();
  });

  it('counts the consumers, and shows them as neither absent nor healthy', async () => {
    const cluster = generateCluster({ servers: 5, streams: 0, accounts: ['APP'] });
    addStream(cluster, 'APP', 'JOBS', ['n1', 'n2', 'n3'], { consumers: ['first', 'second'] });
    let hasDetails = false;
    const { goTo } = await openConsole(code, cluster, 'overview', (_, json) =>
      hasDetails ? json : withoutDetails(json),
    );
    await says('Consumers are loading (0%).');
    expect(textOf('overview-sentence')).toBe('Checking');
    await goTo('consumers');
    await says('Loading consumers: 0 of 2');
    expect(mainText()).not.toContain('No consumers');
    await goTo('what-if?servers=n1&show=consumers');
    await until(() => expect(textOf('what-if-consumers')).toContain('Loading consumers'));
    await goTo('streams/APP/JOBS');
    await until(() => expect(allMarked('copy-row', '')).toHaveLength(3));
    await says('Loading consumers: 0 of 2');
    expect(mainText()).not.toContain('No consumers');

    hasDetails = true;
    await until(() => expect(allMarked('consumer-row', '')).toHaveLength(2));
    await goTo('overview');
    await until(() => expect(textOf('overview-sentence')).toBe('Healthy'));
  });
});

describe('a maintenance over a slow link', () => {
  it.each([
    ['no leader', 'n1'],
    ['a leader', 'n3'],
  ])('does not offer again what it has just done for a server with %s', async (_, metaLeader) => {
    const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'] });
    cluster.metaLeader = metaLeader;
    const { delayLink } = await openConsole(code, cluster, 'servers/n3/maintenance');
    const verdict = await until(() => screen.getByTestId('maintenance-verdict'));
    const offer = /^(Prepare|Continue|Move \d)/;
    const button = await until(() => within(verdict).getByRole('button', { name: offer }));
    delayLink(300);
    fireEvent.click(button);
    const offeredAgain = new Set<string | undefined>();
    await until(() => {
      offeredAgain.add(within(verdict).queryByRole('button', { name: offer })?.textContent);
      expect(verdict.dataset['state']).toBe('safe');
    });
    expect([...offeredAgain]).toEqual([undefined]);
  });
});

describe('the stream wizard', () => {
  const field = (name: string) => within(screen.getByTestId('wizard-step')).getByLabelText<HTMLInputElement>(name);
  const fill = (input: HTMLElement, value: string) => fireEvent.change(input, { target: { value } });
  const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
  const openWizard = () => openConsole(code, demoCluster(), 'create/stream?account=APP&step=start');

  it('locates syntax errors in a pasted configuration, sends unknown fields on request and rejects 10 MB', async () => {
    await openWizard();
    const paste = await until(() => screen.getByLabelText('JSON'));
    fill(paste, '{\n  "name": "PASTED",\n}');
    await says('line 3, column 1');
    const files = [new File(['x'.repeat(10_000_000)], 'big.json', { type: 'application/json' })];
    fireEvent.change(screen.getByTestId('wizard-paste').querySelector('input[type=file]')!, { target: { files } });
    await says('larger than 1 MiB');
    const config = { name: 'PASTED', subjects: ['pasted.>'], max_age: 31_536_000_000_000_000, num_replicas: 3 };
    fill(paste, JSON.stringify({ config: { ...config, later: { a: 1 } }, state: {} }));
    await until(() => expect(textOf('wizard-paste')).toContain('later'));
    fireEvent.click(await until(() => screen.getByLabelText(/Send these fields anyway/)));
    press('Use this configuration');
    await until(() => expect(field('Maximum age').value).toBe('365d'));
    fireEvent.click(screen.getByRole('link', { name: /^2 ?Review/ }));
    fireEvent.click(await until(() => screen.getByText('Export')));
    await until(() => screen.getByText('JSON', { selector: 'button' }));
    press('JSON');
    await until(() => expect(textOf('wizard-export')).toContain('"max_age": 31536000000000000'));
    expect(textOf('wizard-export')).toContain('"later"');
    press('Omit these fields');
    await until(() => expect(textOf('wizard-export')).not.toContain('"later"'));
  });

  it('suggests upstream streams while typing, and warns of a missing one', async () => {
    await openWizard();
    await until(() => screen.getByTestId('wizard-paste'));
    fireEvent.click(document.querySelector('[data-template="mirror"]')!);
    fill(await until(() => field('Name')), 'NEARBY');
    const origin = screen.getByRole<HTMLInputElement>('combobox', { name: 'Stream name' });
    const offered = () => [...(origin.list?.options ?? [])].map(({ value }) => value);
    const check = () => screen.getByTestId('wizard-check').dataset;
    await until(() => expect(offered()).toContain('EVENTS'));
    fill(origin, 'NOT_THERE');
    await says('Stream NOT_THERE does not exist in this account.');
    expect(check()['errors']).toBe('0');
    fill(origin, 'eve');
    await until(() => expect(offered()).toContain('EVENTS'));
    fill(origin, 'EVENTS');
    await until(() => expect(check()['warnings']).toBe('0'));
  });
});
