import { expect, it, onTestFinished, vi } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import type { OpName } from '#contract/contract.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { sessionDispatch } from '#engine/dispatch.ts';
import { AuditModule } from '#engine/modules/audit/module.ts';
import { at } from '#testing/builders.ts';
import { replyOf } from '#testing/command-session.ts';
import { heldSession } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

/** A session with an account of so many streams, which n1 leads. */
async function session(size: number, servers: string[]) {
  const clock = fakeClock(at(0));
  const cluster = generateCluster({
    servers: 3,
    streams: 0,
    accounts: ['APP'],
    imports: ['APP'],
    now: () => clock.now(),
  });
  const all = Array.from({ length: size }, (_, n) => addStream(cluster, 'APP', `S${String(n)}`, [...servers]));
  const { holder, transport, signIn } = heldSession(cluster, clock, [], {
    commands: () => Promise.resolve(createCommands),
  });
  onTestFinished(() => holder.stop());
  const changed: string[] = [];
  transport.sendChange = (subject) => {
    const stream = all.find(({ name }) => subject.endsWith(`.${name}`))!;
    if (subject.includes('.PURGE.')) stream.firstSeq = stream.lastSeq + 1;
    else Object.assign(stream, { leader: 'n2', leaderSince: clock.now() });
    changed.push(stream.name);
    return Promise.resolve(replyOf({ success: true }));
  };
  signIn();
  for (let second = 0; second < 10; second += 1) await clock.advance(1000);
  const { signal } = new AbortController();
  const dispatch = sessionDispatch(holder, { closed: signal, service: { person: 'ann', openDownload: vi.fn() } });
  const ask = (op: OpName, args: unknown) => dispatch(op, args, { signal, sent: vi.fn() });
  const before = transport.requests.length;
  /** Resolves with the run's last state and the subjects of all reads. */
  const toEnd = async (turnMs = 0) => {
    const state = () => [...holder.view!.rows('runs')!.values()][0]?.state;
    for (let turns = 0; turns < 5000 && state() === 'running'; turns += 1) await clock.advance(turnMs);
    return { state: state(), reads: transport.requests.slice(before).map(({ subject }) => subject) };
  };
  return { clock, holder, all, changed, ask, toEnd };
}

/** The subjects of all requests that are sent while 200 streams of an account of this size are purged. */
async function requestsFor(size: number) {
  const { clock, all, changed, ask, toEnd } = await session(size, ['n1']);
  const planning = all.slice(0, 200).map(async ({ name }) => {
    const stream = keyOf(name);
    const planned = await ask('planCommand', {
      kind: 'streamPurge',
      stream,
      filter: null,
      upToSequence: null,
      keep: null,
    });
    const { basis, removes, seen } = (planned as { value: Plan }).value;
    return { stream, basis, removes, seen };
  });
  await clock.advance(0);
  await ask('startBulk', { action: { kind: 'streamPurge' }, streams: await Promise.all(planning), resumes: null });
  const { state, reads } = await toEnd();
  expect([state, changed.length]).toEqual(['done', 200]);
  return reads;
}

it('a purge of 200 streams asks for those streams alone, however large their account is', async () => {
  const [small, large] = [await requestsFor(200), await requestsFor(1000)];
  expect(large).toEqual(small);
  expect(large.filter((subject) => !subject.includes('.STREAM.INFO.'))).toEqual([]);
  expect(large).toHaveLength(200 * 6);
});

async function movingLeaders() {
  const own = await session(101, ['n1', 'n2', 'n3']);
  const steps = own.all.map(({ name }) => ({
    command: { kind: 'streamStepDown', stream: keyOf(name), preferred: 'n2' },
    from: 'n1',
  }));
  return { ...own, run: () => own.ask('moveLeaders', { server: null, steps }).then(() => own.toEnd(10)) };
}

it('step-downs that run together share the reads of their account, and are each sent and audited once', async () => {
  const { holder, all, changed, run } = await movingLeaders();
  const { state, reads } = await run();
  expect([state, changed]).toEqual(['done', all.map(({ name }) => name)]);
  // Before and after the first step, and each fifty that follow.
  expect(reads.filter((subject) => subject === '$SYS.REQ.ACCOUNT.APP.JSZ')).toHaveLength(6);
  const outcomes = [...holder.view!.rows('audit')!.values()].map(({ end }) => end?.outcome.kind);
  expect(outcomes).toEqual(all.map(() => 'verified'));
});

it('a step among many is not sent if its group has changed since the latest model', async () => {
  const { holder, all, changed, run } = await movingLeaders();
  const audit = holder.session!.modules!.get(AuditModule).log;
  const keep = audit.keep.bind(audit);
  // After its plan, and before its check.
  vi.spyOn(audit, 'keep').mockImplementation((entry, isOfStep) => {
    if ('stream' in entry.command && entry.command.stream === keyOf('S7')) all[7]!.leader = 'n3';
    return keep(entry, isOfStep);
  });
  expect((await run()).state).toBe('stopped');
  expect(changed).toEqual(all.slice(0, 51).flatMap(({ name }) => (name === 'S7' ? [] : name)));
});
