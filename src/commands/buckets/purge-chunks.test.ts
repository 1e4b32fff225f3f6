import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { AccountConnections } from '#commands/account-connections.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { cleanUpChunks, purgeChunks } from './purge-chunks.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const chunks = { kind: 'streamPurge', stream, filter: 'S.x', upToSequence: null, keep: null } as const;

async function broken() {
  // Preload the configuration code. The first pre-flight check would import it while the fake clock keeps running.
  await import('#commands/asset-preflight.ts');
  const given: PipelineDeps[] = [];
  const session = await commandSession((deps) => {
    given.push({ ...deps, senders: new AccountConnections(deps) });
    return createCommands(deps);
  });
  const [deps] = given;
  if (deps === undefined) throw new Error('no commands were made');
  const clear = async (isNamed: () => Promise<boolean | null>) => {
    const state: { left: string | null } = { left: null };
    void cleanUpChunks(deps, session.transport, chunks, isNamed).then((left) => (state.left = left));
    for (let step = 0; step < 20_000 && state.left === null; step += 1) await session.clock.advance(50);
    return state.left;
  };
  session.answerWith(replyOf({ success: true }), () => (session.stream.firstSeq = session.stream.lastSeq + 1));
  return { ...session, deps, clear };
}

describe('the chunks of an interrupted upload', () => {
  it('are removed once the object store responds again', async () => {
    const { clear, changes, stream: store } = await broken();
    const answers = [null, null, false];
    expect(store.lastSeq).toBeGreaterThan(0);
    expect(await clear(() => Promise.resolve(answers.shift() ?? false))).toBe('removed');
    expect(changes).toEqual(['APP.$JS.API.STREAM.PURGE.S']);
  });

  it('are removed at the first attempt if no poll of the streams has ended yet', async () => {
    const { deps, clock, changes } = await broken();
    const model = () => {
      const polled = deps.model()!;
      const rounds = [...polled.rounds].filter(([, { endedAt }]) => endedAt >= begun);
      return { ...polled, rounds: new Map(rounds).set('liveness', polled.rounds.get('liveness')!) };
    };
    await clock.advance(1);
    const begun = clock.now();
    const purged = purgeChunks({ ...deps, model }, chunks);
    for (let step = 0; step < 100; step += 1) await clock.advance(50);
    expect(await purged).toBe('removed');
    expect(changes).toEqual(['APP.$JS.API.STREAM.PURGE.S']);
  });

  it('need no cleanup if none are left', async () => {
    const { clear, changes, stream: store } = await broken();
    store.firstSeq = store.lastSeq + 1;
    expect(await clear(() => Promise.resolve(false))).toBe('nothing');
    expect(changes).toEqual([]);
  });

  it("are kept if the object's entry was stored after all", async () => {
    const { clear, changes } = await broken();
    expect(await clear(() => Promise.resolve(true))).toBe('stored');
    expect(changes).toEqual([]);
  });

  it('are reported as unknown if the object store stops responding, and nothing is sent', async () => {
    const { clear, changes } = await broken();
    expect(await clear(() => Promise.resolve(null))).toBe('unknown');
    expect(changes).toEqual([]);
  });

  it('remain if the object store denies purging', async () => {
    const { clear, changes, stream: store } = await broken();
    store.config = { deny_purge: true };
    expect(await clear(() => Promise.resolve(false))).toBe('there');
    expect(changes).toEqual([]);
  });
});
