import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { maxActiveRuns, RunsModule } from '#engine/modules/runs/module.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { OpName } from '#contract/contract.ts';
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { maxStepsAtOnce } from '#domain/actions/steps/run-steps.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Run, RunControl } from '#domain/runs/run.ts';
import type { CommandFactory } from '#engine/deps.ts';
import { sessionDispatch } from '#engine/dispatch.ts';
import { MaintenanceModule } from '#engine/modules/maintenance/module.ts';
import type { PatchMessage } from '#engine/protocol.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { tenantOf } from '#engine/tenant/tenants.ts';
import { err, ok } from '#lib/result.ts';
import { at } from '#testing/builders.ts';
import { heldSession } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { concealFrom } from './guard/conceal.ts';
import { fileHistoryStore } from './state/history-store.ts';

const keyOf = (name: string, account = 'ACME') => streamKey(domainName(''), accountId(account), streamName(name));
const many = Array.from({ length: maxStepsAtOnce + 2 }, (_, index) => keyOf(`S${index}`));
const basis = { leader: null, members: [] };
const verified: Outcome = { kind: 'verified', result: { kind: 'done' }, tookMs: 1 };
const purge = (streams = ['A', 'B', 'C'].map((name) => keyOf(name)), resumes: string | null = null) => ({
  action: { kind: 'streamPurge' },
  streams: streams.map((stream) => ({ stream, basis })),
  resumes,
});

/** A service whose actions each wait until the test gives them their outcome. */
async function service(disk = { folder: temporaryFolder(), clusters: memoryKnownClusterStore() }) {
  const clock = fakeClock(at(0));
  const sent: { name: string; person: string | undefined; end: (outcome: Outcome) => void }[] = [];
  const commands: CommandFactory = (deps) => ({
    ...createCommands(deps),
    verifyStream: ({ signal }) =>
      new Promise((resolve) => signal.addEventListener('abort', () => resolve(err({ kind: 'noResponse' })))),
    plan: (command) => Promise.resolve({ command, basis, permit: { kind: 'allowed' }, effect: {} } as unknown as Plan),
    run: ({ command }, _signal, { person } = {}) =>
      new Promise(
        (resolve) =>
          void sent.push({ name: subjectOf(command).names.join(), person, end: (outcome) => resolve(ok(outcome)) }),
      ),
  });
  const history = fileHistoryStore(disk.folder, (text) => expect.unreachable(text));
  const cluster = generateCluster({ servers: 3, streams: 2, accounts: ['ACME', 'OTHER'], now: () => clock.now() });
  const { holder, faults, signIn } = heldSession(cluster, clock, [], {
    history,
    clusters: disk.clusters,
    commands: () => Promise.resolve(commands),
  });
  const advance = async (ms: number) => {
    await clock.advance(ms);
    await history.settled();
    // A run goes on once it is saved.
    await clock.advance(0);
    await history.settled();
    await clock.advance(0);
  };
  signIn();
  for (let second = 0; second < 5; second += 1) await advance(1000);
  onTestFinished(async () => {
    holder.stop();
    await history.settled();
    expect(faults).toEqual([]);
  });
  /** Each request comes from a page that is closed right after it. */
  const as = (person: string, account?: string, admit = () => true) => {
    const own = account === undefined ? null : tenantOf(holder, accountId(account));
    const tenant = own && { tenant: { account: own.account, model: () => own.useModel(), admit } };
    const ask = async (op: OpName, args: unknown) => {
      const closed = new AbortController();
      const page = { closed: closed.signal, service: { person, ...tenant, openDownload: vi.fn() } };
      const answer = await sessionDispatch(holder, page)(op, args, { signal: closed.signal, sent: vi.fn() });
      closed.abort();
      await advance(0);
      return answer.ok ? answer.value : answer.error;
    };
    const runs = () => [...(own ?? holder).view!.rows('runs')!.values()];
    const steps = (run: Run) =>
      [...(own ?? holder).view!.rows('runSteps', { run: run.id })!.values()].map(({ state }) => state.kind);
    return {
      ask,
      runs,
      steps,
      control: ({ id, task }: Run, control: RunControl) => ask('controlRun', { id, kind: task.kind, control }),
    };
  };
  const finish = (outcome: Outcome = verified, at = -1) => {
    sent.at(at)!.end(outcome);
    return advance(0);
  };
  return { disk, holder, sent, advance, finish, as, ann: as('ann'), bob: as('bob') };
}

describe('a bulk action', () => {
  it('goes on without its page, in the name of its person', async () => {
    const { ann, bob, sent, finish } = await service();
    await ann.ask('startBulk', purge());
    expect(sent).toHaveLength(1);
    await finish();
    expect(sent).toMatchObject(['A', 'B', 'C'].map((name) => ({ name, person: 'ann' })));
    expect(bob.runs()).toMatchObject([{ person: 'ann', state: 'running', progress: { done: 1, of: 3 } }]);
    await finish();
    await finish(verified, 1);
    expect(bob.runs()).toMatchObject([{ state: 'done', controls: [] }]);
  });

  it('holds the stream of each step under way, and shows a problem in one of them although it was cancelled', async () => {
    const { holder, ann, sent, finish } = await service();
    await ann.ask('startBulk', purge(many));
    await finish();
    const held = () => many.filter((stream) => holder.session!.modules!.get(RunsModule).holderOf(stream));
    expect(held()).toEqual(many.slice(1, 1 + maxStepsAtOnce));
    await ann.control(ann.runs()[0]!, 'cancel');
    await finish({ kind: 'notVerified', reason: 'timeout' });
    expect([ann.runs()[0]!.state, held()]).toEqual(['cancelling', many.slice(1, maxStepsAtOnce)]);
    for (const { end } of sent) end(verified);
    await finish();
    expect(ann.runs()).toMatchObject([{ state: 'stopped', progress: { done: maxStepsAtOnce } }]);
    expect([sent.length, held()]).toEqual([1 + maxStepsAtOnce, []]);
  });

  it('is on disk with its first step before that is sent', async () => {
    const first = await service();
    await first.ann.ask('startBulk', purge());
    const { bob } = await service(first.disk);
    expect([first.sent.length, bob.steps(bob.runs()[0]!)]).toEqual([1, ['stopped', 'waiting', 'waiting']]);
  });

  it.each([
    ['pause', 'pausing', 'paused', 'runPause'],
    ['cancel', 'cancelling', 'cancelled', 'runCancel'],
  ] as const)(
    'lets a colleague %s it after the step under way, and records that',
    async (control, during, after, kind) => {
      const { holder, ann, bob, sent, finish } = await service();
      await ann.ask('startBulk', purge());
      expect(await bob.control(bob.runs()[0]!, control)).toBe(true);
      expect(ann.runs()).toMatchObject([{ state: during }]);
      await finish();
      expect(ann.runs()).toMatchObject([{ state: after, progress: { done: 1 } }]);
      expect(sent).toHaveLength(1);
      expect([...holder.view!.rows('audit')!.values()]).toMatchObject([
        { actor: { person: 'bob' }, command: { kind } },
      ]);
    },
  );

  it('stays listed after a problem, and is resumed only once', async () => {
    const { ann, bob, finish } = await service();
    await ann.ask('startBulk', purge());
    await finish({ kind: 'failed', code: 1, description: 'no' });
    expect(ann.runs()).toMatchObject([{ state: 'stopped' }]);
    const again = purge(undefined, ann.runs()[0]!.id);
    expect(await bob.ask('startBulk', again)).toMatchObject({ ok: true });
    expect(await ann.ask('startBulk', again)).toEqual(err('taken'));
    expect(ann.runs()).toMatchObject([{ state: 'replaced' }, { state: 'running', person: 'bob' }]);
  });

  it('cannot be cancelled as a run of another kind, for which one has the scope', async () => {
    const { ann } = await service();
    await ann.ask('startBulk', purge());
    expect(await ann.control({ ...ann.runs()[0]!, task: { kind: 'streamStepDown' } }, 'cancel')).toBe(false);
  });

  it('is paused after a crash, with the steps under way unverified, and sends nothing', async () => {
    const first = await service();
    await first.ann.ask('startBulk', purge(many));
    await first.finish();
    const { bob, sent } = await service(first.disk);
    const [run] = bob.runs();
    expect(run).toMatchObject({
      id: first.ann.runs()[0]!.id,
      person: 'ann',
      state: 'interrupted',
      progress: { done: 1 },
    });
    expect([bob.steps(run!), sent]).toEqual([
      ['verified', ...Array<string>(maxStepsAtOnce).fill('stopped'), 'waiting'],
      [],
    ]);
    await bob.control(run!, 'cancel');
    expect((await service(first.disk)).bob.runs()).toEqual([]);
  });
});

describe('a tenant', () => {
  it('neither sees, cancels nor replaces the run of another account', async () => {
    const { as, ann, finish } = await service();
    const other = as('eve', 'OTHER');
    await as('tim', 'ACME').ask('startBulk', purge());
    await finish({ kind: 'failed', code: 1, description: 'no' });
    const run = ann.runs()[0]!;
    expect([other.runs(), other.steps(run), await other.control(run, 'cancel')]).toEqual([[], [], false]);
    await other.ask('startBulk', purge([keyOf('A', 'OTHER')], run.id));
    expect(as('tom', 'ACME').runs()).toMatchObject([{ person: 'tim', state: 'stopped', controls: ['cancel'] }]);
  });

  it('sees what the provider does to its account alone, without the person, and cannot stop it', async () => {
    const { as, ann } = await service();
    const tim = as('tim', 'ACME');
    await ann.ask('startBulk', purge());
    await ann.ask('startBulk', purge([keyOf('A'), keyOf('A', 'OTHER')]));
    expect(tim.runs()).toMatchObject([{ person: null, progress: { of: 3 } }]);
    expect(await tim.control(tim.runs()[0]!, 'cancel')).toBe(false);
  });

  it('is held to its rate of actions and its number of runs, and holds up nobody else', async () => {
    const { as, ann, sent } = await service();
    const tim = as('tim', 'ACME', () => false);
    for (let runs = 0; runs < maxActiveRuns; runs += 1) await tim.ask('startBulk', purge());
    expect([tim.steps(tim.runs()[0]!)[0], sent]).toEqual(['rateLimited', []]);
    expect(await tim.ask('startBulk', purge())).toEqual(err('tooMany'));
    expect(await ann.ask('startBulk', purge())).toMatchObject({ ok: true });
  });
});

it('the leaders of a server are moved by one run at a time', async () => {
  const { ann, bob } = await service();
  const steps = [{ command: { kind: 'streamStepDown', stream: keyOf('A'), preferred: null }, from: 'n1' }];
  await ann.ask('moveLeaders', { server: 'n1', steps });
  expect(await bob.ask('moveLeaders', { server: 'n1', steps })).toEqual(err('taken'));
});

it('spreading stops for a maintenance, and is still listed after a restart', async () => {
  const { ann, bob, sent, finish, disk } = await service();
  await ann.ask('spreadReplicas', { moves: ['A', 'B'].map((name) => ({ stream: keyOf(name), from: 'n1' })) });
  await bob.ask('takeStopGrant', { server: 'n2', holder: 'script', until: at(3_600_000) });
  await finish();
  expect(sent).toHaveLength(1);
  expect((await service(disk)).bob.runs()).toMatchObject([{ task: { kind: 'spread' }, state: 'stopped' }]);
});

describe('a maintenance', () => {
  const note = { id: null, server: 'n2', search: { prepared: 'n2' }, progress: { done: 2, of: 6 } };

  it('is one run for all its pages, and keeps its address over a restart', async () => {
    const first = await service();
    await first.ann.ask('noteMaintenance', note);
    await first.bob.ask('noteMaintenance', note);
    const { bob } = await service(first.disk);
    expect(bob.runs()).toMatchObject([{ person: 'ann', state: 'interrupted', task: { search: note.search } }]);
    await bob.ask('noteMaintenance', { ...note, progress: { done: 6, of: 6 } });
    expect(bob.runs()).toMatchObject([{ state: 'done' }]);
  });

  it('ends its mute when a colleague cancels it, and a late note does not bring it back', async () => {
    const { holder, ann, bob } = await service();
    await ann.ask('triage', { server: 'n2', mute: { reason: 'restart', until: at(3_600_000), assets: [] } });
    const id = await ann.ask('noteMaintenance', note);
    expect(holder.view!.cluster.problems?.mutedServers).toHaveLength(1);
    await bob.control(bob.runs()[0]!, 'cancel');
    await ann.ask('noteMaintenance', { ...note, id });
    expect(holder.view!.cluster.problems?.mutedServers).toEqual([]);
    expect(bob.runs()).toMatchObject([{ state: 'cancelled' }]);
  });

  it.each([
    ['waits', false],
    ['was interrupted', true],
  ])('that %s is cancelled although a page notes its steps meanwhile', async (_, isRestarted) => {
    const first = await service();
    await first.ann.ask('noteMaintenance', note);
    await first.advance(0);
    const { holder, ann, bob } = isRestarted ? await service(first.disk) : first;
    const run = bob.runs()[0]!;
    const maintenance = holder.session!.modules!.get(MaintenanceModule);
    // The page sees the grant end, which undoes a step, before the mute has ended too.
    const cancel = vi.spyOn(maintenance, 'cancel').mockImplementation(async () => {
      await ann.ask('noteMaintenance', { ...note, id: run.id, progress: { done: 1, of: 6 } });
    });
    await bob.control(run, 'cancel');
    expect(cancel).toHaveBeenCalledOnce();
    expect(bob.runs()).toMatchObject([{ id: run.id, state: 'cancelled' }]);
  });
});

it('a verification is not started twice, is resumed after a restart, and is hidden from other tenants', async () => {
  const first = await service();
  const streams = [...first.holder.view!.model.streams.values()].flatMap((one) =>
    one.account === 'ACME' ? one.key : [],
  );
  const order = { streams, movesLeaders: false, resumes: null };
  await first.ann.ask('verifyReplicas', order);
  expect(await first.bob.ask('verifyReplicas', order)).toEqual(err('taken'));
  const seenBy = (account: string) => tenantOf(first.holder, accountId(account))!.view!.rows('verifications')!.size;
  expect([seenBy('ACME'), seenBy('OTHER')]).toEqual([1, 0]);
  const { bob } = await service(first.disk);
  expect(bob.runs()).toMatchObject([{ state: 'interrupted', task: { streams } }]);
  await bob.ask('verifyReplicas', { ...order, resumes: bob.runs()[0]!.id });
  await bob.control(bob.runs()[1]!, 'cancel');
  expect(bob.runs()).toMatchObject([{ state: 'replaced' }, { state: 'cancelled' }]);
});

it('a frame with scopes is not told of a move from NATS Streaming', () => {
  const rows = ['streamingMove', 'leaders'].map((kind, handle) => ({ handle, row: { task: { kind } } }));
  const patch = { type: 'patch', topic: 'runs', rows } as unknown as PatchMessage;
  expect(concealFrom({ name: 'ann', role: 'viewer', scopes: ['read'] }, patch)).toMatchObject({ rows: [rows[1]] });
});
