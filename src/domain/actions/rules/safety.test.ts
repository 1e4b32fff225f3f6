import { describe, expect, it } from 'vitest';
import type { PolledScenario } from '#testing/arbitrary.ts';
import { at, live, type StreamSpec, type TestCluster } from '#testing/builders.ts';
import { test } from '#testing/property.ts';
import { modelOf } from '#testing/replay.ts';
import { histories, isReplicaInSync, isUp, leaderOf, serverNames as names } from '#testing/truth.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import { planCommand } from './actions.ts';

/*
 * A permit is based on what servers report. Here the true cluster state is known, and every permitted action must be
 * safe in it, computed independently from the running servers and the messages they hold.
 */

const domain = domainName('');
const majority = (of: number) => Math.floor(of / 2) + 1;

/** Checks whether a command is permitted at the end of a history. */
function judge({ polls }: PolledScenario) {
  const ms = (polls.length - 1) * 2000 + 200;
  const model = modelOf([live(), ...polls.flat()], ms);
  return (command: Command, preflight: PreflightResult = noPreflightResult): boolean => {
    const apiPrefix = (account: string) => [account, '$JS', 'API'];
    const context = { readOnly: false, now: at(ms), maxAge: defaultMaxAge, apiPrefix, preflight };
    return planCommand(model, command, context).permit.kind === 'allowed';
  };
}

const keyOf = ({ account, name }: StreamSpec) => streamKey(domain, accountId(account), streamName(name));
const othersOf = ({ on }: StreamSpec, name: string | null) => on.filter((other) => other !== name);
const upOf = (one: TestCluster, all: readonly string[]) => all.filter((name) => isUp(one, name));
const sparesOf = (one: TestCluster, { on }: StreamSpec) => upOf(one, names).filter((name) => !on.includes(name));

/** How often each command was permitted, so the properties are not vacuously true. */
const counts = new Map<string, number>();
function allowed(kind: string, is: boolean): boolean {
  if (is) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return is;
}

describe('for any cluster history', () => {
  /** Enough runs for each command to be permitted at least once. */
  const runs = { numRuns: 150 };

  test.prop([histories], runs)('a replica is removed only if it is dead and no stream data is lost', (history) => {
    const may = judge(history);
    const { cluster: one } = history;
    for (const stream of one.streams)
      for (const server of names) {
        const command = { kind: 'streamPeerRemove', stream: keyOf(stream), server: serverName(server) } as const;
        if (!allowed(command.kind, may(command))) continue;
        expect(stream.on).toContain(server);
        expect(isUp(one, server)).toBe(false);
        expect(othersOf(stream, server).length).toBeGreaterThan(0);
        expect(othersOf(stream, server).every((other) => isReplicaInSync(one, stream, other))).toBe(true);
        expect(leaderOf(one, stream)).not.toBeNull();
        expect(sparesOf(one, stream)).not.toEqual([]);
      }
  });

  test.prop([histories], runs)('a replica is moved only if it is running, has a leader and has a target', (history) => {
    const may = judge(history);
    const { cluster: one } = history;
    for (const stream of one.streams)
      for (const server of names) {
        const command = { kind: 'streamMove', stream: keyOf(stream), from: serverName(server) } as const;
        if (!allowed(command.kind, may(command))) continue;
        expect(stream.on).toContain(server);
        expect(isUp(one, server)).toBe(true);
        expect(leaderOf(one, stream)).not.toBeNull();
        expect(sparesOf(one, stream)).not.toEqual([]);
      }
  });

  test.prop([histories], runs)(
    'a stream leader steps down only if another can be elected and serve immediately',
    (history) => {
      const may = judge(history);
      const { cluster: one } = history;
      for (const stream of one.streams)
        for (const preferred of [null, ...names.map(serverName)]) {
          const command = { kind: 'streamStepDown', stream: keyOf(stream), preferred } as const;
          if (!allowed(command.kind, may(command))) continue;
          const leader = leaderOf(one, stream);
          const up = upOf(one, stream.on).length;
          expect(leader).not.toBeNull();
          expect(up >= majority(stream.on.length) && (up > majority(stream.on.length) || up === stream.on.length)).toBe(
            true,
          );
          const others = upOf(one, othersOf(stream, leader));
          expect(preferred === null ? others.length > 0 : others.includes(preferred)).toBe(true);
        }
    },
  );

  test.prop([histories], runs)(
    'a stream scales down only to in-sync replicas, and up only if servers are available',
    (history) => {
      const may = judge(history);
      const { cluster: one } = history;
      for (const stream of one.streams)
        for (const replicas of [0, 1, 2, 3, 4, 5, 6]) {
          const command = { kind: 'streamScale', stream: keyOf(stream), replicas } as const;
          const preflight = { kind: 'streamConfig', replicas: stream.replicas, rest: '{"name":"S"}' } as const;
          if (!allowed(command.kind, may(command, preflight))) continue;
          const kept = replicas === 1 ? [leaderOf(one, stream) ?? ''] : stream.on;
          expect(leaderOf(one, stream)).not.toBeNull();
          expect(kept.every((name) => isReplicaInSync(one, stream, name))).toBe(true);
          expect(replicas).not.toBe(stream.replicas);
          expect(replicas).toBeGreaterThan(0);
          expect(replicas - stream.on.length).toBeLessThanOrEqual(sparesOf(one, stream).length);
        }
    },
  );

  test.prop([histories], runs)(
    'a server is removed only if it is dead, can be spared, and takes no stream with it',
    (history) => {
      const may = judge(history);
      const { cluster: one } = history;
      for (const server of names)
        for (const streams of [0, 1, 2, 3, 4]) {
          const target = { kind: 'server', name: serverName(server) } as const;
          const command = {
            kind: 'serverRemove',
            domain,
            target,
            givenUp: { streams, accounts: ['APP', 'OTHER'] },
          } as const;
          if (!allowed(command.kind, may(command))) continue;
          expect(isUp(one, server)).toBe(false);
          expect(upOf(one, names).length).toBeGreaterThanOrEqual(majority(names.length));
          const only = one.streams.filter(({ on }) => on.length === 1 && on[0] === server);
          expect(streams).toBeGreaterThanOrEqual(only.length);
        }
    },
  );

  test.prop([histories], runs)('a meta leader steps down only if another can be elected', (history) => {
    const { cluster: one } = history;
    const command = { kind: 'metaStepDown', domain, preferred: null } as const;
    if (!allowed(command.kind, judge(history)(command))) return;
    const leader = one.metaLeader();
    expect(leader !== null && isUp(one, leader)).toBe(true);
    expect(upOf(one, names).length).toBeGreaterThanOrEqual(majority(names.length));
  });

  test.prop([histories], runs)(
    'a server is evacuated only if everything is in sync and each of its replicas has a target',
    (history) => {
      const may = judge(history);
      const { cluster: one } = history;
      for (const server of names) {
        const command = { kind: 'serverEvacuate', domain, server: serverName(server) } as const;
        if (!allowed(command.kind, may(command))) continue;
        expect(isUp(one, server)).toBe(true);
        for (const stream of one.streams.filter(({ on }) => on.includes(server))) {
          expect(stream.on.every((name) => isReplicaInSync(one, stream, name))).toBe(true);
          expect(leaderOf(one, stream)).not.toBeNull();
          expect(sparesOf(one, stream)).not.toEqual([]);
        }
      }
    },
  );

  it('each command was permitted at least once', () => {
    expect([...counts.keys()].sort()).toEqual(
      [
        ...['metaStepDown', 'serverEvacuate', 'serverRemove', 'streamMove', 'streamPeerRemove', 'streamScale'],
        'streamStepDown',
      ].sort(),
    );
  });
});
