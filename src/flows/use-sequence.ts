import { useEffect, useRef, useState } from 'react';
import type { ClusterRow } from '../contract/features/cluster';
import { runSteps, type AnyStep, type SequenceStepState, type StopReason } from '../domain/actions/balance/run-steps';
import type { ServerName } from '../domain/base/ids';
import type { DurationMs } from '../domain/base/time';
import { isNotResponding } from '../domain/cluster/model/presence';
import { useCommand } from '../state/actions/use-command';
import { beginWork } from '../state/actions/work-in-progress';
import { useCluster, useServers } from '../state/cluster/use-rows';

interface SequenceProgress {
  readonly states: readonly SequenceStepState[];
  readonly ended: boolean;
}

/** Delay before rechecking a state that one slow poll may have caused, in ms. */
const recheckDelay: DurationMs = 500;
const pause = () => new Promise<void>((resolve) => setTimeout(resolve, recheckDelay));

/** Runs confirmed steps while monitoring the cluster. Unmounting stops the run before its next step. */
export function useSequence(kind: 'leaders' | 'streams') {
  const calls = useCommand();
  const cluster = useCluster();
  const { rows: servers } = useServers();
  const [run, setRun] = useState<SequenceProgress | null>(null);
  const stopRequested = useRef(false);
  const seen = useRef<{ readonly cluster: ClusterRow | null; readonly unresponsive: ReadonlySet<ServerName> }>({
    cluster,
    unresponsive: new Set(),
  });
  useEffect(() => {
    const notResponding = servers.flatMap(({ name, presence }) => (isNotResponding(presence) ? [name] : []));
    seen.current = { cluster, unresponsive: new Set(notResponding) };
  }, [cluster, servers]);
  useEffect(() => () => void (stopRequested.current = true), []);

  async function start(steps: readonly AnyStep[]) {
    const before = seen.current.unresponsive;
    const alarm = (): StopReason | null => {
      if (stopRequested.current) return { kind: 'called' };
      const link = seen.current.cluster?.link;
      if (link !== 'live' && link !== 'stale') return { kind: 'refused', reason: 'linkNotLive' };
      const server = [...seen.current.unresponsive].find((name) => !before.has(name));
      return server === undefined ? null : { kind: 'silent', server };
    };
    stopRequested.current = false;
    setRun({ states: steps.map(() => ({ kind: 'waiting' })), ended: false });
    const onStep = (index: number, state: SequenceStepState) =>
      setRun((now) => now && { ...now, states: now.states.with(index, state) });
    const over = beginWork({ kind, name: '', account: null });
    return runSteps(steps, { ...calls, alarm, pause }, onStep).finally(() => {
      over();
      setRun((now) => now && { ...now, ended: true });
    });
  }
  return { run, start, stop: () => void (stopRequested.current = true), reset: () => setRun(null) };
}
