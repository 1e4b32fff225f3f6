import { describe, expect, it } from 'vitest';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { serverMs } from '#domain/base/time.ts';
import { replyOf, type CommandSessionOptions } from '#testing/command-session.ts';
import { lost, newest, refusal, restoreOf, restoreSession } from '#testing/restore-session.ts';
import { AccountConnections } from '#commands/account-connections.ts';
import { createCommands } from '#commands/create-commands.ts';
import { findRestoreLeftovers, removeRestoreLeftovers } from './restore-leftovers.ts';

type World = Awaited<ReturnType<typeof restoreSession>>;
const deleted = 'DELETE.SHELF';
const named = (...streams: readonly string[]) => replyOf({ total: streams.length, streams });

/** Cleans up after a restore that left its stream name in the meta group. */
async function left(
  then: (world: World) => void = () => undefined,
  options: CommandSessionOptions = {},
  hasAnswered = false,
) {
  const world = await restoreSession(createCommands, options);
  const { deps, clock, script } = world;
  script.isKept = true;
  then(world);
  // Preload the configuration code: the first pre-flight check imports it, which takes real time.
  await world.settled(world.plan(restoreOf));
  const began = clock.now();
  const pipe = { ...deps, senders: new AccountConnections(deps) };
  const cleared = removeRestoreLeftovers(pipe, restoreOf, { hasAnswered, newest: serverMs(newest) });
  return { left: await world.settled(cleared), asked: world.asked(), tookMs: clock.now() - began };
}

describe('a stream name left behind by a restore', () => {
  it('is freed once its servers have abandoned the restore, which takes five seconds', async () => {
    const { tookMs, ...rest } = await left();
    expect(rest).toEqual({ left: 'removed', asked: [deleted] });
    expect(tookMs).toBeGreaterThan(5000);
    expect(tookMs).toBeLessThan(80_000);
    const answered = await left(({ script }) => (script.isKept = false), {}, true);
    expect(answered.left).toBe('nothing');
    expect(answered.tookMs).toBeLessThan(5000);
  });

  it.each([
    ['was gone by then', replyOf(refusal(10_059, 'stream not found')), 'nothing'],
    ['may not be deleted', replyOf(refusal(10_109, 'stream is sealed')), 'there'],
  ] as const)('that %s is reported accordingly', async (_, answer, expected) => {
    const reported = await left(({ script }) => (script.remove = () => answer));
    expect(reported).toMatchObject({ left: expected, asked: [deleted] });
  });

  it.each([
    ['lost', lost],
    ['nothing', replyOf({})],
    ['nonsense', replyOf('words')],
  ])(
    "is deleted once and then looked up in the account's stream names if the deletion's response is %s",
    async (...on) => {
      const [, answer] = on;
      const deletedAt = (world: World, names: World['script']['names']) => {
        world.script.remove = () => ((world.script.names = names), answer);
      };
      const asked = [deleted];
      expect(await left((world) => deletedAt(world, () => named('A', 'B')))).toMatchObject({ left: 'removed', asked });
      expect(await left((world) => deletedAt(world, () => named('A', 'SHELF')))).toMatchObject({
        left: 'there',
        asked,
      });
      expect(await left((world) => deletedAt(world, () => lost))).toMatchObject({ left: 'unknown', asked });
      expect(await left((world) => deletedAt(world, () => replyOf(refusal(10_008, 'unavailable'))))).toMatchObject({
        ...{ left: 'unknown', asked },
      });
    },
  );

  it('is found on any page of stream names', async () => {
    const page = (offset: number, name: string) =>
      replyOf({
        total: 2500,
        offset,
        streams: Array.from({ length: Math.min(1024, 2500 - offset) }, (_, at) => (offset + at === 2400 ? name : 'x')),
      });
    const after = (name: string) =>
      left(({ script }) => (script.remove = () => ((script.names = (offset) => page(offset, name)), lost)));
    expect((await after('SHELF')).left).toBe('there');
    expect((await after('OTHER')).left).toBe('removed');
    const empty = () => replyOf({ total: 2500, streams: null });
    expect((await left(({ script }) => (script.remove = () => ((script.names = empty), lost)))).left).toBe('unknown');
  });

  it('is deleted without a visible stream only if the account lists it', async () => {
    const unlisted = await left(({ script }) => (script.names = () => named('OTHER')));
    expect(unlisted).toMatchObject({ left: 'nothing', asked: [] });
    const unresponsive = await left(({ script }) => (script.names = () => lost));
    expect(unresponsive).toMatchObject({ left: 'unknown', asked: [] });
  });

  it('is not deleted if it is already free, so that a stream created just then cannot be lost', async () => {
    expect(await left(({ script }) => (script.isKept = false), {}, true)).toMatchObject({ left: 'nothing', asked: [] });
  });

  it('is checked again after the deletion is logged, because a new stream may have taken it', async () => {
    for (const { by, expected } of [
      { by: (world: World) => void world.stand({ lastTime: newest + 1 }), expected: 'there' },
      { by: () => undefined, expected: 'nothing' },
    ]) {
      const state: { world: World | null } = { world: null };
      const ends: unknown[] = [];
      const keep = ({ end }: AuditEntry) => {
        const { world } = state;
        if (end !== null) ends.push(end.outcome);
        else if (world !== null) {
          world.script.isKept = false;
          by(world);
        }
        return Promise.resolve();
      };
      const reported = await left((world) => (state.world = world), { audit: { target: null, keep } });
      expect(reported).toMatchObject({ left: expected, asked: [] });
      expect(ends).toEqual([{ kind: 'aborted', reason: 'planChanged' }]);
    }
  });

  it('is deleted like any stream: audited, and not at all if required auditing fails', async () => {
    const entries = new Map<string, AuditEntry>();
    const keep = (entry: AuditEntry) => Promise.resolve(void entries.set(entry.id, entry));
    await left(undefined, { audit: { target: null, keep } });
    expect([...entries.values()].map(({ command, end }) => [command.kind, end?.outcome.kind])).toEqual([
      ['streamDelete', 'verified'],
    ]);
    const target = { subject: 'audit.console', policy: 'required' } as const;
    const required = { audit: { target, keep } };
    expect(await left(undefined, required)).toMatchObject({ left: 'removed', asked: [deleted] });
    const untaken = await left(({ script }) => (script.audit = () => lost), required);
    expect(untaken).toMatchObject({ left: 'unknown', asked: [] });
  });
});

const page = { closed: new AbortController().signal, service: null };

it('the leftovers of a restore are not queried if the account API is inaccessible', async () => {
  const { deps, settled } = await restoreSession(createCommands, { imports: [] });
  const asked = findRestoreLeftovers({ ...deps, senders: new AccountConnections(deps) }, { command: restoreOf }, page);
  expect(await settled(asked)).toEqual({ ok: false, error: { kind: 'noAccess' } });
});

it('a stream that holds messages is not taken for a name, although one server says that it is not found', async () => {
  const { deps, settled, stand, transport } = await restoreSession(createCommands);
  stand();
  const request = transport.request.bind(transport);
  transport.request = (subject, ...rest) =>
    subject.endsWith('.STREAM.INFO.SHELF')
      ? Promise.resolve(replyOf(refusal(10_059, 'stream not found')))
      : request(subject, ...rest);
  const found = findRestoreLeftovers({ ...deps, senders: new AccountConnections(deps) }, { command: restoreOf }, page);
  expect(await settled(found)).toEqual({ ok: true, value: { kind: 'unknown' } });
});

it('a partial restore is recognised even if an unreported server limit lowered a default', async () => {
  const config = JSON.parse(restoreOf.config) as object;
  const command = { ...restoreOf, config: JSON.stringify({ ...config, duplicate_window: 0 }) };
  const remainsWith = async (window: unknown) => {
    const { deps, settled, stand } = await restoreSession(createCommands);
    stand({ lastSeq: 6, config: { ...config, duplicate_window: window } });
    return settled(findRestoreLeftovers({ ...deps, senders: new AccountConnections(deps) }, { command }, page));
  };
  expect(await remainsWith(60_000_000_000)).toMatchObject({ value: { kind: 'part' } });
  expect(await remainsWith(3_600_000_000_000)).toMatchObject({ value: { kind: 'settled' } });
});
