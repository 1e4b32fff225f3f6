import { describe, expect, it } from 'vitest';
import type { PolledScenario } from '#testing/arbitrary.ts';
import { live } from '#testing/builders.ts';
import { rollingRestart } from '#testing/maintenance.ts';
import { test } from '#testing/property.ts';
import { modelOf } from '#testing/replay.ts';
import { histories, isReplicaInSync, isUp, leaderOf, serverNames } from '#testing/truth.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import type { ChecklistStep } from './checklist.ts';
import { decommissionChecklist } from './decommission.ts';
import { newestStart } from './rolling-restart.ts';
import { leadersStep } from './steps.ts';

const hub = domainName('');
const always = () => true;
/** Enough runs to reach every step. */
const runs = { numRuns: 300 };
const seen = ({ polls }: PolledScenario, upTo = polls.length) =>
  evacuationClusterOf(modelOf([live(), ...polls.slice(0, upTo).flat()], (upTo - 1) * 2000 + 200));
const isOpen = (steps: readonly ChecklistStep[], id: ChecklistStep['id']) =>
  steps.some((step) => step.id === id && step.state === 'open');

/** How often each step was reached, so the properties are not vacuously true. */
const turns = { restart: 0, stop: 0, remove: 0 };

describe('for any cluster history', () => {
  test.prop([histories], runs)(
    'a rolling restart offers to stop a server only while all others are up, and its streams do not need a replica that is behind',
    (history) => {
      const since = newestStart(seen(history, 1), hub);
      const { current, steps, ended } = rollingRestart(seen(history), hub, since);
      const { cluster: one } = history;
      const isAllWhole = one.streams.every(
        (stream) => leaderOf(one, stream) !== null && stream.on.every((name) => isReplicaInSync(one, stream, name)),
      );
      if (ended) expect([isAllWhole, serverNames.every((name) => isUp(one, name))]).toEqual([true, true]);
      if (!isOpen(steps, 'stop') || current === null) return;
      turns.restart += 1;
      for (const stream of one.streams.filter(({ on }) => on.includes(current))) {
        const others = stream.on.filter((name) => name !== current);
        const inSync = others.filter((name) => isReplicaInSync(one, stream, name));
        expect(inSync.length).toBeGreaterThanOrEqual(Math.min(others.length, Math.floor(stream.on.length / 2) + 1));
      }
      expect(serverNames.filter((name) => !isUp(one, name))).toEqual([]);
      expect(one.metaLeader()).not.toBeNull();
    },
  );

  test.prop([histories], runs)(
    'a decommissioned server is stopped only when empty and removed only when down',
    (history) => {
      const { cluster: one } = history;
      for (const name of serverNames) {
        const { steps } = decommissionChecklist(seen(history), serverName(name), null, (cluster, server) =>
          leadersStep(cluster, server, always),
        );
        const holds = one.streams.filter(({ on }) => on.includes(name));
        if (isOpen(steps, 'stop')) {
          turns.stop += 1;
          expect(holds).toEqual([]);
          expect(one.metaLeader()).not.toBe(name);
        }
        if (isOpen(steps, 'remove')) {
          turns.remove += 1;
          expect(isUp(one, name)).toBe(false);
          expect(holds.filter((stream) => leaderOf(one, stream) !== null)).toEqual([]);
        }
      }
    },
  );

  it('each step was reached at least once', () => {
    expect(Object.values(turns).every((count) => count > 0)).toBe(true);
  });
});
