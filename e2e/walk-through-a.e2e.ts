import type { Browser, Page } from '@playwright/test';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { copyRow, goTo, serverRow } from './support/console.ts';
import { logIn } from './support/login.ts';
import { isServiceMode } from './support/mode.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/**
 * A newly deployed cluster: only the system account is configured, with an administrator whose password is stored as a
 * hash. All other clients use the default account without authentication.
 */
const password = 'of-this-walk-through';
const admin = { kind: 'password', user: 'admin', password } as const;
const deployed: Accounts = {
  text: `accounts { "$SYS" { users: [ { user: "admin", password: "$2a$04$abcdefghijklmnopqrstuurwjPFS8a.0pMgig5sCTyGfHWwOwfCCu" } ] } }
system_account: "$SYS"
`,
  logins: Object.fromEntries(
    ['admin', 'observer', 'orders', 'app'].map((user) => [user, { user, password }]),
  ) as unknown as Accounts['logins'],
};

/** In milliseconds: a server may be slow to respond over HTTP. */
const slow = 10_000;

/** What the servers report about the stream over HTTP. */
interface Told {
  readonly leader: string;
  readonly messages: number;
  readonly lastSeq: number;
  readonly peers: readonly {
    readonly name: string;
    readonly current: boolean;
    readonly offline?: boolean;
    /** Nanoseconds. */
    readonly active: number;
    readonly lag?: number;
  }[];
  /** The last sequence that each replica reports. */
  readonly copies: Readonly<Record<string, number>>;
}

interface Jsz {
  readonly account_details?: readonly {
    readonly id: string;
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly cluster?: { readonly leader?: string; readonly replicas?: Told['peers'] };
      readonly state: { readonly messages: number; readonly last_seq: number };
    }[];
  }[];
}

async function toldOf(world: World): Promise<Told> {
  let told: Omit<Told, 'copies'> = { leader: '', messages: 0, lastSeq: 0, peers: [] };
  const copies: Record<string, number> = {};
  for (const { name } of world.cluster.servers.filter(({ state }) => state === 'running')) {
    const jsz = (await world.cluster.monitor(name, '/jsz?accounts=true&streams=true', slow)) as Jsz;
    const detail = jsz.account_details
      ?.find(({ id }) => id === '$G')
      ?.stream_detail?.find((stream) => stream.name === 'my_stream');
    if (!detail) continue;
    copies[name] = detail.state.last_seq;
    if (detail.cluster?.leader !== name) continue;
    const { messages, last_seq: lastSeq } = detail.state;
    told = { leader: name, messages, lastSeq, peers: detail.cluster.replicas ?? [] };
  }
  return { ...told, copies };
}

/** Waits until the stream has a leader other than the given one. */
function ledByOther(world: World, old = ''): Promise<Told> {
  const led = async () => {
    const told = await toldOf(world);
    return told.leader !== '' && told.leader !== old ? told : null;
  };
  return waitFor(led, { what: 'my_stream has a leader' });
}

/** What the page shows for a replica. */
async function shownOf(page: Page, server: string) {
  const row = copyRow(page, server);
  const read = async (name: string) => row.getAttribute(`data-${name}`);
  return {
    role: await read('role'),
    presence: await read('presence'),
    contact: await read('contact'),
    heard: await read('heard'),
    log: await read('log'),
    behind: await read('entries-behind'),
    lastEntries: await read('last-entries'),
  };
}

/** Checks that the leader, replicas, contact, last seen time and lag on the page match what the servers report. */
async function expectAgreement(page: Page, world: World) {
  await expect(async () => {
    const told = await toldOf(world);
    const rows = page.getByTestId('copy-row');
    const servers = await rows.evaluateAll((all) => all.map((row) => row.getAttribute('data-server') ?? ''));
    expect(servers.toSorted()).toEqual([told.leader, ...told.peers.map(({ name }) => name)].toSorted());
    expect(await page.getByTestId('stream-title').getAttribute('data-leader')).toBe(told.leader);
    expect(await shownOf(page, told.leader)).toMatchObject({ role: 'leader', presence: 'answering' });
    for (const { name, current, offline = false, active, lag = 0 } of told.peers) {
      const shown = await shownOf(page, name);
      expect(shown.presence).toBe(offline ? 'silent' : 'answering');
      const age = active / 1_000_000;
      // The leader reports a replica as current for 10 s after it was last seen. Either side can be one poll old.
      if (current && !offline && age < 2_000) expect(shown.contact).toMatch(/fresh|late/);
      if (!current && age > 13_000) expect(shown.contact).toBe('lost');
      expect(Math.abs(Number(shown.heard) - age)).toBeLessThan(4_000);
      if (!offline) expect(shown.behind ?? '0').toBe(String(lag));
      // The lag of a replica that this leader has never seen is its whole log.
      else if (active === 0) expect(shown.lastEntries).toBeNull();
      // It is shown only if the replica reported under this leader, and it grows between two reads.
      else if (shown.lastEntries !== null) expect(Math.abs(Number(shown.lastEntries) - lag)).toBeLessThanOrEqual(6);
    }
  }).toPass({ timeout: 20_000 });
}

/** The default account needs no credentials. */
async function connectAnonymously(page: Page) {
  await goTo(page, 'access?account=%24G');
  await page.getByRole('button', { name: 'Connect to $G without credentials' }).click();
  await expect(page.getByTestId('account-access')).toHaveAttribute('data-route', 'connection', { timeout: 15_000 });
}

const place = 'streams/%24G/my_stream';
const fetchPlace = (consumer: string) => `${place}/consumers/${consumer}/fetch`;

async function fetchAndAcknowledge(page: Page, count: number): Promise<readonly number[]> {
  const open = page.locator('[data-testid="delivery"][data-state="open"]');
  await page.getByLabel('Batch size').fill(String(count));
  await page.getByTestId('fetch').click();
  await expect(open).toHaveCount(count);
  const sequences = await open.evaluateAll((rows) => rows.map((row) => Number(row.getAttribute('data-sequence'))));
  await page.getByTestId('acknowledge-all').click();
  // Not "none is open": an acknowledgement that is still on its way is lost if the window closes.
  await expect(page.locator('[data-testid="delivery"][data-state="acknowledge"]')).toHaveCount(count);
  return sequences;
}

async function startPublishing(page: Page) {
  await goTo(page, `${place}/publish`);
  await page.getByRole('button', { name: 'Many messages' }).click();
  await page.getByLabel('Subject', { exact: true }).fill('foo');
  await page.getByLabel('Body', { exact: true }).fill('publication #{{n}} @ {{time}}');
  await page.getByLabel('Count', { exact: true }).fill('1000');
  await page.getByLabel('Interval (ms)').fill('1000');
  await page.getByTestId('publish-send').click();
  await expect(page.getByTestId('publish-progress')).toHaveAttribute('data-state', 'running', { timeout: 15_000 });
}

const stored = async (page: Page) => Number(await page.getByTestId('publish-progress').getAttribute('data-stored'));

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ build: 'production', fill: false, accounts: deployed });
  await world.cluster.waitUntilHealthy();
});
test.afterAll(() => world.dispose());

test(
  'a new cluster: create a stream and consumers, then stop and restart the stream leader',
  { tag: '@verify' },
  async ({ page, browser }) => {
    test.setTimeout(240_000);
    await logIn(page, world, admin);
    await connectAnonymously(page);
    // The page warns about anonymous access and shows how to disable it.
    const open = page.getByTestId('anonymous-open');
    await expect(open).toContainText('Anonymous access is enabled');
    await expect(open).toContainText('authorization {');

    await createStream(page);
    await goTo(page, place);
    await expect(page.getByTestId('copy-row')).toHaveCount(3, { timeout: 15_000 });
    await expectAgreement(page, world);

    await startPublishing(page);
    await expect.poll(() => stored(page), { timeout: 20_000 }).toBeGreaterThanOrEqual(6);
    await expect(page.getByText('Nothing published')).toHaveCount(0);
    await createConsumer(page, world, 'foo_consumer');

    const second = await otherWindow(browser, world);
    const shared = await Promise.all(
      [page, second].map(async (window) => {
        await goTo(window, fetchPlace('foo_consumer'));
        return fetchAndAcknowledge(window, 3);
      }),
    );
    const [mine, theirs] = shared;
    expect(new Set([...mine!, ...theirs!]).size).toBe(6);
    await second.context().close();
    await expect(async () => {
      const consumer = await consumerOf(world, 'foo_consumer');
      expect(consumer?.ack_floor.stream_seq).toBe(Math.max(...mine!, ...theirs!));
    }).toPass({ timeout: 15_000 });

    // Stop the leader's server.
    await goTo(page, place);
    const { leader } = await ledByOther(world);
    await stopAndBeSilent(page, world, leader);
    const next = await ledByOther(world, leader);
    await expect(page.getByTestId('stream-title')).toHaveAttribute('data-leader', next.leader);
    await expectAgreement(page, world);

    // Publishing continues. If it was connected to the stopped server, it has to be resumed.
    await goTo(page, `${place}/publish`);
    const progress = page.getByTestId('publish-progress');
    await expect(progress).toHaveAttribute('data-state', /running|failed/, { timeout: 15_000 });
    const { lastSeq: before } = await ledByOther(world);
    const isPublishing = async () => (await toldOf(world)).lastSeq > before + 3;
    const hasFailed = async () => (await progress.getAttribute('data-state')) === 'failed';
    await expect.poll(async () => (await hasFailed()) || isPublishing(), { timeout: 45_000 }).toBe(true);
    if (await hasFailed()) await page.getByTestId('publish-go-on').click();
    await expect.poll(isPublishing).toBe(true);
    await expect(progress).toHaveAttribute('data-state', 'running');
    await goTo(page, place);
    await expectAgreement(page, world);
    await expect(copyRow(page, leader)).toHaveAttribute('data-messages-behind', /^[1-9]/);

    await createConsumer(page, world, 'foo_consumer2');
    await goTo(page, fetchPlace('foo_consumer2'));
    const fromTheStart = await fetchAndAcknowledge(page, 5);
    expect(fromTheStart.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5]);
    await expect(page.getByTestId('delivery').last()).toContainText('publication #1 @ ');

    // After a restart, the server catches up as a follower.
    await world.cluster.start(leader);
    await goTo(page, 'servers');
    await expect(serverRow(page, leader)).toHaveAttribute('data-presence', 'answering', { timeout: 20_000 });
    await goTo(page, place);
    await expect(copyRow(page, leader)).toHaveAttribute('data-role', 'follower', { timeout: 30_000 });
    await goTo(page, `${place}/publish`);
    await page.getByTestId('publish-stop').click();
    await expect(progress).toHaveAttribute('data-state', 'stopped');
    await goTo(page, place);
    await expect(async () => {
      const { copies, lastSeq, messages } = await toldOf(world);
      expect(Object.values(copies)).toEqual([lastSeq, lastSeq, lastSeq]);
      expect(await page.getByTestId('stream-title').getAttribute('data-messages')).toBe(String(messages));
      for (const row of await page.getByTestId('copy-row').all())
        expect(await row.getAttribute('data-store')).toMatch(/leader|complete/);
    }).toPass({ timeout: 30_000 });
    await expectAgreement(page, world);
  },
);

async function stopAndBeSilent(page: Page, { cluster }: World, server: string) {
  const copy = copyRow(page, server);
  await expect(copy).toHaveAttribute('data-presence', 'answering');
  await cluster.stop(server);
  await expect(copy).toHaveAttribute('data-presence', 'silent');
}

async function otherWindow(browser: Browser, world: World): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await logIn(page, world, admin);
  // The pages of a service share its account connections.
  if (!isServiceMode()) await connectAnonymously(page);
  return page;
}

interface ConsumerFacts {
  readonly name: string;
  readonly ack_floor: { readonly stream_seq: number };
  readonly cluster?: { readonly leader?: string };
}

/** A consumer as its leader reports it; `null` if it has no leader. */
async function consumerOf(world: World, name: string): Promise<ConsumerFacts | null> {
  for (const server of world.cluster.servers.filter(({ state }) => state === 'running')) {
    const jsz = (await world.cluster.monitor(server.name, '/jsz?accounts=true&streams=true&consumers=true', slow)) as {
      readonly account_details?: readonly {
        readonly stream_detail?: readonly { readonly consumer_detail?: readonly ConsumerFacts[] }[];
      }[];
    };
    const consumers = (jsz.account_details ?? []).flatMap(({ stream_detail: streams = [] }) =>
      streams.flatMap(({ consumer_detail: details = [] }) => details),
    );
    const found = consumers.find((one) => one.name === name && one.cluster?.leader === server.name);
    if (found) return found;
  }
  return null;
}

const field = (page: Page, name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });

async function expectCreated(page: Page, name: string) {
  await page.getByRole('button', { name: `Create ${name}` }).click();
  const outcome = page.getByTestId('wizard-created').getByTestId('outcome');
  await expect(outcome).toHaveAttribute('data-state', 'verified', { timeout: 20_000 });
}

/** File storage, three replicas, limits retention, discard old, no limits, a duplicate window of two minutes. */
async function createStream(page: Page) {
  await goTo(page, 'create/stream?account=%24G&step=essentials');
  await field(page, 'Name').fill('my_stream');
  await field(page, 'Subjects').fill('foo');
  await field(page, 'Replicas').fill('3');
  await goTo(page, 'create/stream?account=%24G&step=more');
  await field(page, 'Duplicate window').fill('2m');
  await goTo(page, 'create/stream?account=%24G&step=review');
  await expectCreated(page, 'my_stream');
}

/** Explicit acknowledgements, starting at the first message. */
async function createConsumer(page: Page, world: World, name: string) {
  await goTo(page, `${place}/create/consumer?step=essentials`);
  await field(page, 'Durable name').fill(name);
  await goTo(page, `${place}/create/consumer?step=review`);
  await expectCreated(page, name);
  // One that is created while a server is down may have no leader yet.
  await waitFor(() => consumerOf(world, name), { what: `${name} has a leader` });
}
