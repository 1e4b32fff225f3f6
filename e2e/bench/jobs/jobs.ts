import { writeFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askApp, askAs } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { addFilter, messagesMenuItem, offerFilter } from '#e2e/support/messages.ts';
import * as data from './data.ts';
import { ended, type Lab } from './lab.ts';

export interface Job {
  /** Its row in the manual. */
  readonly title: string;
  /** The large size. The small one is a tenth of it. */
  readonly count: number;
  /** Of the ratio to the CLI's time, at the large size and through the service. */
  readonly limit?: number;
  readonly needsService?: true;
  /** Jobs with the same function share their servers. */
  readonly fill: (lab: Lab) => Promise<unknown>;
  /** Before each of the two acts. */
  readonly reset?: (lab: Lab) => Promise<unknown>;
  /** Each returns its time (ms). */
  readonly conclave: (lab: Lab) => Promise<number>;
  readonly cli: (lab: Lab) => Promise<number>;
  /** After each of the two acts. Throws unless the job was done. */
  readonly check?: (lab: Lab) => Promise<unknown>;
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const counted = ({ settings }: Lab) => settings.count.toLocaleString('en');
const only = (count: number) => new RegExp(`^\\s*${count}\\n$`);
const subscribe = ({ settings }: Lab, stream = 'ORDERS') =>
  `nats sub --stream ${stream} --all --count ${settings.count}`;
const backUp = 'nats backup stream ORDERS backup --no-progress';
const restore = 'nats backup restore stream backup --no-progress';
const removeFiles = (lab: Lab) => lab.shell('rm -rf saved backup');

/** The messages of the stream, without those that are written later. */
const inRange = (lab: Lab, control: (page: Page) => Promise<Locator>) => ({
  path: 'streams/APP/ORDERS/messages',
  async prepare(page: Page) {
    await addFilter(page, 'To', String(lab.settings.count));
    await page.getByTestId('message-row').first().waitFor();
    return control(page);
  },
});

const search = (title: string, limit: number, fill: Job['fill'], streamOfCli?: string): Job => ({
  title,
  count: 100_000,
  limit,
  fill,
  conclave: (lab) =>
    lab.click({
      ...inRange(lab, (page) => offerFilter(page, 'Text', lab.settings.text)),
      until: `[data-testid="search-status"]${ended}`,
      shows: new RegExp(`^${data.matchesOf(lab.settings)} match.*Read ${counted(lab)} messages`, 's'),
    }),
  cli: (lab) =>
    lab.shell(`${subscribe(lab, streamOfCli)} --raw | grep -iF -- "$TEXT" | wc -l`, only(data.matchesOf(lab.settings))),
});

/** The CLI leaves a server with up to two more than its third. */
async function isBalanced({ cluster, settings }: Lab): Promise<boolean> {
  const led = Map.groupBy((await sampleServers(cluster)).streams.values(), ({ leader }) => leader);
  return !led.has('') && led.values().every(({ length }) => length <= (1.05 * settings.count) / 3 + 2);
}

const metricsToken = 'token-of-this-benchmark';

export const jobs: Readonly<Record<string, Job>> = {
  search: search('Search', 0.7, data.orders),
  'search-indirect': search('Search without `allow_direct`', 0.7, (lab) => data.orders(lab, { allow_direct: false })),
  'search-writes': search('Search beside ten writes a second', 0.7, data.growingOrders),
  'search-interest': search('Search of an interest stream without `allow_direct`', 5, data.interestOrders, 'TWIN'),
  save: {
    title: 'Save a range',
    count: 100_000,
    limit: 0.8,
    fill: data.orders,
    reset: removeFiles,
    conclave: (lab) => lab.download(inRange(lab, (page) => messagesMenuItem(page, 'Save range as JSON lines'))),
    cli: (lab) => lab.shell(`${subscribe(lab)} > saved`),
    check: (lab) => lab.shell('grep -c Trace-Id saved', only(lab.settings.count)),
  },
  backup: {
    title: 'Back up',
    count: 100_000,
    limit: 1.5,
    fill: data.orders,
    reset: removeFiles,
    async conclave(lab) {
      const ms = await lab.download({
        path: 'streams/APP/ORDERS',
        prepare: (page) => chooseAction(page, 'Back up…').then(() => button(page, 'Back up')),
      });
      await lab.shell('mkdir backup; tar -xf saved -C backup');
      return ms;
    },
    cli: (lab) => lab.shell(backUp),
    check: (lab) =>
      lab.shell('nats backup validate "$(dirname "$(find backup -name backup.json)")"', new RegExp(counted(lab))),
  },
  restore: {
    title: 'Restore',
    count: 100_000,
    limit: 1.5,
    fill: data.orders,
    reset: (lab) => lab.shell(`rm -rf backup; ${backUp}; tar -cf backup.tar backup; nats stream rm -f ORDERS`),
    conclave: (lab) =>
      lab.click({
        path: 'restore?account=APP',
        async prepare(page) {
          await page.getByLabel('Backup files').setInputFiles(lab.file('backup.tar'));
          return button(page, 'Restore ORDERS');
        },
        until: `[data-testid="restore-state"]${ended}`,
        shows: counted(lab),
      }),
    cli: (lab) => lab.shell(restore),
    check: (lab) => data.expectMessages(lab, lab.settings.count, 'ORDERS'),
  },
  convert: {
    title: 'Convert, with its comparison',
    count: 100_000,
    limit: 4,
    needsService: true,
    fill: data.orders,
    async reset(lab) {
      await removeFiles(lab);
      if (!(await sampleServers(lab.cluster)).streams.has('APP/RENAMED')) return;
      await data.deleteStreams(lab);
      await data.orders(lab);
    },
    async conclave(lab) {
      const ms = await lab.click({
        path: 'streams/APP/ORDERS',
        async prepare(page) {
          await chooseAction(page, 'Convert…');
          await page.getByRole('dialog').getByLabel('Name', { exact: true }).fill('RENAMED');
          await page.getByLabel('Confirmation').fill('ORDERS');
          return button(page, 'Convert');
        },
        until: `[data-testid="handover"]${ended}`,
        shows: 'RENAMED',
      });
      await data.expectMessages(lab, lab.settings.count, 'RENAMED');
      return ms;
    },
    // The CLI cannot rename a stream, so it restores it in another account.
    async cli(lab) {
      const ms = (await lab.shell(backUp)) + (await lab.shell(restore, /^/, lab.cluster.logins.orders));
      await data.expectMessages(lab, lab.settings.count, 'ORDERS', 'ORDERS');
      await askAs(lab.cluster, 'orders', 'STREAM.DELETE.ORDERS');
      return ms;
    },
  },
  upload: {
    title: 'Upload an object',
    count: 200,
    limit: 1.5,
    fill: data.objectStore,
    reset: (lab) => askApp(lab.cluster, 'STREAM.PURGE.OBJ_FILES'),
    conclave: (lab) =>
      lab.click({
        path: 'objects/APP/FILES',
        async prepare(page) {
          await button(page, 'Upload file…').click();
          await page.getByRole('dialog').getByLabel('File').setInputFiles(lab.file('object'));
          return button(page, 'Upload');
        },
        until: `[data-testid="upload-state"]${ended}`,
        shows: /./,
      }),
    cli: (lab) => lab.shell('nats object put FILES object --no-progress'),
    check: (lab) => lab.shell('nats object get FILES object -fO saved --no-progress; cmp object saved'),
  },
  download: {
    title: 'Download an object',
    count: 200,
    limit: 1.5,
    fill: (lab) => data.objectStore(lab).then(() => lab.shell('nats object put FILES object --no-progress')),
    reset: removeFiles,
    conclave: (lab) =>
      lab.download({
        path: 'objects/APP/FILES',
        async prepare(page) {
          await page.getByTestId('object-row').click();
          return button(page, 'Download');
        },
      }),
    cli: (lab) => lab.shell('nats object get FILES object -O saved --no-progress'),
    check: (lab) => lab.shell('cmp object saved'),
  },
  keys: {
    title: 'List keys',
    count: 100_000,
    limit: 1.5,
    fill: data.keys,
    conclave: (lab) =>
      lab.click({
        path: 'kv',
        prepare: (page) => page.getByRole('link', { name: 'USERS' }),
        until: '[data-testid="keys-state"][data-complete="true"]',
        shows: counted(lab),
      }),
    cli: (lab) => lab.shell('nats kv ls USERS | grep -c user', only(lab.settings.count)),
  },
  subjects: {
    title: 'List subjects',
    count: 100_000,
    fill: data.keys,
    // The engine keeps the list, and only this button reads it again.
    conclave: (lab) =>
      lab.click({
        path: 'streams/APP/KV_USERS/subjects',
        async prepare(page) {
          await page.getByTestId('subjects-status').waitFor();
          return page.getByRole('main').getByRole('button', { name: 'Refresh' });
        },
        until: '[data-testid="subjects-status"]',
        shows: `${counted(lab)} subjects`,
      }),
    cli: (lab) => lab.shell('nats stream subjects KV_USERS | grep -o USERS.user | wc -l', only(lab.settings.count)),
  },
  publish: {
    title: 'Publish a series',
    count: 100_000,
    limit: 1,
    fill: (lab) => data.addStream(lab, 'ORDERS'),
    reset: (lab) => askApp(lab.cluster, 'STREAM.PURGE.ORDERS'),
    conclave: (lab) =>
      lab.click({
        path: 'streams/APP/ORDERS/publish',
        async prepare(page) {
          await button(page, 'Many messages').click();
          await page.getByLabel('Subject', { exact: true }).fill('ORDERS.new');
          await page.getByLabel('Body', { exact: true }).fill(data.bodyOf(0, lab.settings.bodyBytes));
          await page.getByLabel('Count', { exact: true }).fill(String(lab.settings.count));
          await page.getByLabel('Interval (ms)').fill('0');
          return page.getByTestId('publish-send');
        },
        until: `[data-testid="publish-progress"]${ended}`,
        shows: new RegExp(`sent\\s+stored\\s+${counted(lab)}`, 'i'),
      }),
    cli(lab) {
      const { count, bodyBytes } = lab.settings;
      writeFileSync(lab.file('body'), data.bodyOf(0, bodyBytes));
      return lab.shell(
        `nats bench js pub async ORDERS.new --stream ORDERS --payload body --msgs ${count} --no-progress`,
      );
    },
    check: (lab) => data.expectMessages(lab, lab.settings.count, 'ORDERS'),
  },
  purge: {
    title: 'Purge streams',
    count: 200,
    limit: 0.5,
    fill: data.streams,
    reset: (lab) => data.forEachStream(lab, (name) => data.publish(lab, 10, () => `${name}.new`)),
    conclave: (lab) =>
      lab.click({
        path: 'streams',
        async prepare(page) {
          await page.locator(`[role="grid"][aria-rowcount="${lab.settings.count + 1}"]`).waitFor();
          await page.getByRole('checkbox', { name: 'Select all matching rows' }).press('Space');
          await chooseAction(page, 'Purge…');
          await page.getByLabel('Confirmation').fill(`purge ${lab.settings.count}`);
          return button(page, `Purge ${counted(lab)} streams`);
        },
        until: '[data-testid="bulk-plan"] [role="alert"]',
        shows: `${counted(lab)} of ${counted(lab)} done`,
      }),
    cli: (lab) => lab.shell(`for n in $(seq 0 ${lab.settings.count - 1}); do nats stream purge -f S$n; done`),
    async check({ cluster }) {
      const { streams } = await sampleServers(cluster);
      expect([...streams].filter(([, { messages }]) => messages > 0)).toEqual([]);
    },
  },
  balance: {
    title: 'Balance leaders',
    count: 200,
    limit: 4,
    fill: data.streams,
    async reset(lab) {
      const isGathered = async () => {
        const { streams } = await sampleServers(lab.cluster);
        const isAway = (name: string) => /n[23]/.test(streams.get(`APP/${name}`)!.leader);
        await data.forEachStream(lab, async (name) => {
          if (isAway(name))
            await askApp(lab.cluster, `STREAM.LEADER.STEPDOWN.${name}`, { placement: { preferred: 'n1' } });
        });
        return [...streams.values()].every(({ leader }) => leader === 'n1');
      };
      await waitFor(isGathered, { what: 'all leaders on n1', intervalMs: 500 });
    },
    conclave: (lab) =>
      lab.click({
        path: 'placement?view=balance',
        async prepare(page) {
          await button(page, 'Balance leaders…').click();
          // The plan leaves a difference of a few per cent alone.
          const most = Math.floor((lab.settings.count * 2) / 3);
          const counts = Array.from({ length: Math.ceil(most / 30) }, (_, fewer) => most - fewer);
          return button(page, new RegExp(`^Move (${counts.join('|')}) leaders$`));
        },
        until: `[data-testid="leader-plan"]${ended}`,
        shows: 'Done:',
      }),
    cli: (lab) => lab.shell('nats stream cluster balance'),
    check: (lab) => waitFor(() => isBalanced(lab), { what: 'the balance' }),
  },
  check: {
    title: '`conclave check` from a cold start',
    count: 3000,
    limit: 5,
    needsService: true,
    fill: data.streams,
    reset: data.settledServers,
    conclave: (lab) => lab.conclave('check', /^OK/),
    async cli(lab) {
      const checks = (...all: string[]) => all.map((one) => `nats server check ${one}`).join(';');
      const ofAccount = checks(
        'jetstream',
        'stream --stream S0 --peer-expect 3',
        'consumer --stream S0 --consumer worker',
      );
      const ofSystem = checks('connection', 'server --name n1', 'meta --expect 3 --lag-critical 10 --seen-critical 5s');
      return (await lab.shell(ofAccount)) + (await lab.shell(ofSystem, /^/, lab.cluster.logins.admin));
    },
  },
  report: {
    title: '`conclave report` from a cold start',
    count: 3000,
    needsService: true,
    fill: data.streams,
    reset: data.settledServers,
    async conclave(lab) {
      const ms = await lab.conclave('report -o report.json');
      await lab.shell(`grep -owE 'S[0-9]+' report.json | sort -u | wc -l; rm report.json`, only(lab.settings.count));
      return ms;
    },
    async cli(lab) {
      const ofSystem = 'for what in jetstream health connections accounts routes; do nats server report $what; done';
      return (await lab.shell(ofSystem, /^/, lab.cluster.logins.admin)) + (await streamReport(lab));
    },
  },
  metrics: {
    title: '`/metrics` with every stream',
    count: 3000,
    needsService: true,
    fill: data.streams,
    async conclave(lab) {
      writeFileSync(lab.file('token'), metricsToken);
      const { url } = await lab.service('--metrics-token-file', lab.file('token'), '--metrics-series', '100000');
      const scrape = async () => {
        const startedAt = performance.now();
        const response = await fetch(`${url}/metrics`, { headers: { authorization: `Bearer ${metricsToken}` } });
        const text = await response.text();
        const ms = performance.now() - startedAt;
        return text.match(/^conclave_stream_messages/gm)?.length === lab.settings.count ? ms : null;
      };
      // The first answers come before all streams are read.
      return waitFor(scrape, { what: 'the metrics of all streams', intervalMs: 500 });
    },
    cli: streamReport,
  },
};

function streamReport(lab: Lab): Promise<number> {
  return lab.shell('nats stream report | grep -c " S[0-9]"', only(lab.settings.count));
}
