import { expect, it, onTestFinished, vi } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import type { OpName } from '#contract/contract.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { sessionDispatch } from '#engine/dispatch.ts';
import { at } from '#testing/builders.ts';
import { replyOf } from '#testing/command-session.ts';
import { heldSession } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';

/** The subjects of all requests that are sent while 200 streams of an account of this size are purged. */
async function requestsFor(size: number) {
  const clock = fakeClock(at(0));
  const cluster = generateCluster({
    servers: 3,
    streams: 0,
    accounts: ['APP'],
    imports: ['APP'],
    now: () => clock.now(),
  });
  const all = Array.from({ length: size }, (_, n) => addStream(cluster, 'APP', `S${String(n)}`, ['n1']));
  const { holder, transport, signIn } = heldSession(cluster, clock, [], {
    commands: () => Promise.resolve(createCommands),
  });
  onTestFinished(() => holder.stop());
  const purged: string[] = [];
  transport.sendChange = (subject) => {
    const stream = all.find(({ name }) => subject.endsWith(`.PURGE.${name}`))!;
    stream.firstSeq = stream.lastSeq + 1;
    purged.push(stream.name);
    return Promise.resolve(replyOf({ success: true }));
  };
  signIn();
  for (let second = 0; second < 10; second += 1) await clock.advance(1000);
  const { signal } = new AbortController();
  const dispatch = sessionDispatch(holder, { closed: signal, service: { person: 'ann', openDownload: vi.fn() } });
  const ask = (op: OpName, args: unknown) => dispatch(op, args, { signal, sent: vi.fn() });

  const before = transport.requests.length;
  const planning = all.slice(0, 200).map(async ({ name }) => {
    const stream = streamKey(domainName(''), accountId('APP'), streamName(name));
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
  const state = () => [...holder.view!.rows('runs')!.values()][0]?.state;
  for (let turns = 0; turns < 5000 && state() === 'running'; turns += 1) await clock.advance(0);
  expect([state(), purged.length]).toEqual(['done', 200]);
  return transport.requests.slice(before).map(({ subject }) => subject);
}

it('a purge of 200 streams asks for those streams alone, however large their account is', async () => {
  const [small, large] = [await requestsFor(200), await requestsFor(1000)];
  expect(large).toEqual(small);
  expect(large.filter((subject) => !subject.includes('.STREAM.INFO.'))).toEqual([]);
  expect(large).toHaveLength(200 * 6);
});
