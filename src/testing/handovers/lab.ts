import { mkdirSync, readFileSync, readdirSync, rmSync, watch, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { ServedStreaming } from '#scripts/service/for-cluster.ts';
import { launchService } from '#scripts/service/process.ts';
import { buildName, ensureBuild, serviceBuild } from '#scripts/setup/build.ts';
import type { OpName, Ops } from '#contract/contract.ts';
import type { Handover, HandoverChoices, HandoverControl } from '#domain/handovers/handover.ts';
import type { HandoverPlan } from '#domain/handovers/plan.ts';
import { valueOf } from '#testing/nats-home.ts';
import { openServicePage } from '#testing/service-page.ts';

export type HandoverLab = Awaited<ReturnType<typeof startLab>>;
type ByLabel<Value> = { readonly home: Value } & Partial<Record<string, Value>>;

const isResting = ({ state }: Handover) => state !== 'running' && state !== 'takingBack';

/** The built service with these clusters, by label, and a user of each account. Handovers are started in `home`. */
export async function startLab(line: Line, wanted: ByLabel<Partial<ClusterOptions>>, streaming?: ServedStreaming) {
  await ensureBuild(serviceBuild);
  const { path: binary } = await ensureNatsServer({ line });
  const folder = makeTemporaryFolder();
  const file = (name: string, text: string) => (
    writeFileSync(join(folder, name), text, { mode: 0o600 }),
    join(folder, name)
  );
  mkdirSync(join(folder, 'pages'));
  file('pages/index.html', '<head>');
  // The service serves only pages that name its build.
  file('pages/main.js', buildName());
  const code = 'the-code-of-this-check-0123456789';
  const args = [`--code-file=${file('code', code)}`, `--state=${folder}/state`, `--pages=${folder}/pages`, '--port=0'];
  const clusters = {} as ByLabel<Cluster>;
  for (const label of Object.keys(wanted)) {
    const cluster = (clusters[label] = await startCluster({ binary, ...wanted[label] }));
    await cluster.waitUntilHealthy();
    const hub = cluster.servers.filter(({ name }) => !name.startsWith('leaf'));
    const url = hub.map(({ clientPort }) => `nats://127.0.0.1:${clientPort}`).join();
    for (const login of ['admin', 'app', 'orders'] as const) {
      const { user, password } = cluster.logins[login];
      const context = file(`${label}-${login}.json`, JSON.stringify({ url, user, password }));
      args.push(`--${login === 'admin' ? '' : 'account-'}context=${label}=${context}`);
    }
  }
  if (streaming) {
    const { name, urls, login, monitors } = streaming;
    args.push(`--streaming-context=home=${file(`${name}.json`, JSON.stringify({ url: urls.join(), ...login }))}`);
    args.push(...monitors.map((monitor) => `--streaming-monitor=${name}=${monitor}`));
  }

  async function launch() {
    const service = await launchService(args, {});
    const { url } = service;
    const { headers } = await fetch(`${url}/session`, { method: 'POST', body: code, headers: { origin: url } });
    const cookie = headers.get('set-cookie')?.split(';')[0] ?? '';
    const page = await openServicePage(`${url}/clusters/home/engine?build=${buildName()}`, { cookie }, () => undefined);
    const call = async <Name extends OpName>(op: Name, sent: Ops[Name]['args']) =>
      valueOf((await page.request(op, sent)) as { ok: true; value: Ops[Name]['value'] });
    const accounts = async () =>
      new Set((await call('handoverDestinations', null)).map((one) => `${one.cluster} ${one.account}`));
    await waitFor(async () => (await accounts()).size === 2 * Object.keys(wanted).length, {
      what: 'the users of all accounts',
    });
    return { service, page, call, handovers: page.watch('handovers') };
  }

  let running = await launch();
  const find = (id: string) => running.handovers().find((one) => one.id === id);
  const plan = async (choices: HandoverChoices) => valueOf(await running.call('planHandover', choices));
  /** Waits for a plan without obstacles, because servers that have just started take a moment to be in sync. */
  const readyPlan = (choices: HandoverChoices) =>
    waitFor(
      async () => {
        const made = await plan(choices);
        expect(made.obstacles).toEqual([]);
        return made;
      },
      { what: 'a plan without obstacles' },
    );
  const confirm = (choices: HandoverChoices, { basis, removes }: HandoverPlan) =>
    running.call('startHandover', { choices, basis, removes: removes !== undefined });
  const documentFile = (name: string) => {
    const all = readdirSync(join(folder, 'state'), { recursive: true, encoding: 'utf8' });
    return join(folder, 'state', all.find((one) => one.endsWith(`${name}.1.json`)) ?? 'none');
  };
  const read = (name: string) => (JSON.parse(readFileSync(documentFile(name), 'utf8')) as { value: unknown }).value;
  const saved = () => (read('handovers') as readonly Handover[]).filter(({ state }) => state !== 'stopped');
  return {
    clusters,
    plan,
    find,
    saved,
    origins: () => read('origins'),
    get service() {
      return running.service;
    },
    get page() {
      return running.page;
    },
    get call() {
      return running.call;
    },
    readyPlan,
    confirm,
    async start(choices: HandoverChoices) {
      const confirmed = await readyPlan(choices);
      return { id: valueOf(await confirm(choices, confirmed)), plan: confirmed };
    },
    async control(id: string, control: HandoverControl, mayBeTooLate = false) {
      const before = await waitFor(() => find(id), { what: 'the handover' });
      const isTaken = await running.call('controlHandover', { id, stream: before.stream, control });
      if (!isTaken && mayBeTooLate) return;
      expect(isTaken).toBe(true);
      await waitFor(() => find(id) !== before, { what: `the effect of ${control}` });
    },
    /** Waits until the handover has ended, or needs a person. */
    rest: (id: string, timeoutMs = 150_000) =>
      waitFor(() => [find(id)].find((one) => one && isResting(one)), { what: 'the end of the handover', timeoutMs }),
    /** Acts as soon as a handover has saved that it is at this step, or later. One must have been started before. */
    atStep: (step: number, act: () => Promise<unknown>) =>
      new Promise<void>((resolve, reject) => {
        let hasBegun = false;
        const watcher = watch(join(documentFile('handovers'), '..'), () => {
          const [now] = saved();
          hasBegun ||= now !== undefined;
          if (!hasBegun || (now?.step ?? Infinity) < step) return;
          watcher.close();
          act().then(() => resolve(), reject);
        });
      }),
    startAgain: async () => void (running = await launch()),
    async dispose() {
      await running.service.stop('SIGKILL');
      await Promise.all(Object.values(clusters).map((cluster) => cluster!.dispose()));
      rmSync(folder, { recursive: true });
    },
  };
}
