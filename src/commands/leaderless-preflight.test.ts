import { describe, expect, it } from 'vitest';
import { rescueChecks } from '#domain/actions/commands/command.ts';
import { domainName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { LeaderSpan } from '#domain/cluster/meta/leader-history.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { electMetaLeader } from '#testing/scripted-server/answer.ts';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const domain = domainName('');
const minute = 60_000;

/**
 * The quorum was lost 12 minutes ago, and the service was away for the last 4. `written`: how many minutes ago each of
 * the two survivors wrote to its log.
 */
async function planAfterRestart(written: readonly (number | null)[]) {
  const spans: LeaderSpan[] = [];
  const { cluster, transport, clock, plan } = await commandSession((deps) =>
    createCommands({ ...deps, leaderHistory: () => ({ domain, spans }) }),
  );
  electMetaLeader(cluster, null, transport.emit);
  for (const name of ['n3', 'n4', 'n5']) nodeOf(cluster, name).up = false;
  await clock.advance(15_000);
  const ago = (minutes: number) => localMs(clock.now() - minutes * minute);
  spans.push(
    { kind: 'gap', from: ago(40), to: ago(30), why: 'noQuorum' },
    { kind: 'reign', from: ago(30), to: ago(20), leader: { server: null, peer: null }, begin: 'seen' },
    // A first poll, which proves nothing.
    { kind: 'gap', from: ago(20), to: ago(19.99), why: 'noQuorum' },
    { kind: 'unseen', from: ago(19.99), to: ago(12) },
    { kind: 'gap', from: ago(12), to: ago(4), why: 'noQuorum' },
    { kind: 'unseen', from: ago(4), to: ago(0) },
    { kind: 'gap', from: ago(0), to: null, why: 'noQuorum' },
  );
  // The servers' clocks are an hour behind.
  const serverTime = (minutes: number) => new Date(ago(minutes + 60)).toISOString();
  const left = [...written];
  transport.request = () => {
    const minutes = left.shift() ?? null;
    const wal = { last_ts: minutes === null ? '0001-01-01T00:00:00Z' : serverTime(minutes) };
    const server = { name: 'n1', id: 'N1', ver: '2.15.3', seq: 1, time: serverTime(0) };
    return Promise.resolve(replyOf({ server, data: { $SYS: { _meta_: { wal } } } }));
  };
  return plan({ kind: 'metaRescue', domain, checks: rescueChecks });
}

describe('the wait for a rescue after a restart of the service', () => {
  it.each([
    [[50, 50], 12],
    [[50, 11], 11],
  ])('goes on if the logs were written %j minutes ago', async (written, minutes) => {
    const plan = await planAfterRestart(written);
    expect(plan).toMatchObject({ permit: { kind: 'allowed' }, effect: { leaderless: minutes * minute } });
  });

  it.each([
    ['has followed a leader meanwhile', 3],
    ['does not say when it wrote its log', null],
  ])('starts again if a survivor %s', async (_what, minutes) => {
    const { permit, effect } = await planAfterRestart([50, minutes]);
    expect(permit).toEqual({ kind: 'refused', reason: 'tooSoon' });
    expect(effect.kind === 'quorumLowers' && effect.leaderless).toBeLessThan(minute);
  });
});
