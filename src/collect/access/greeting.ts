import type { Clock } from '../../domain/base/clock';
import type { Identity } from '../../domain/session/access/identity';
import { ok, type Result } from '../../lib/result';
import type { Transport } from '../../transport/transport';
import { subscribeToEvents } from '../intake/event-subscriptions';
import type { Ingest } from '../intake/ingest';
import type { StreamRounds } from '../polls/stream-rounds';
import type { AccountAccessProbe } from './account-access-probe';
import type { AccountIndex } from './account-index';
import { discover, type DiscoverDeps } from './discover';
import { requestSelfInfo, toIdentity, toMonitorIdentity, type DiscoveryProblem } from './identity';

export interface GreetingDeps extends Omit<DiscoverDeps, 'onStatsz'> {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly take: Ingest;
  /** Ends the subscriptions too. */
  readonly signal: AbortSignal;
  readonly index: AccountIndex;
  readonly access: Pick<AccountAccessProbe, 'attach' | 'grant' | 'names'>;
  readonly streams: Pick<StreamRounds, 'placement'>;
  /** Short names of what was denied. */
  readonly missing: Set<string>;
  /** Adds to `missing`, also after the greeting. */
  readonly onDenied: (what: string) => void;
}

/** What comes before the polls: subscribes to events, identifies the user and discovers the servers. */
export type Greeter = (deps: GreetingDeps) => Promise<Result<Identity, DiscoveryProblem>>;

/** For a user who sees the whole cluster. */
export const greetCluster: Greeter = async (deps) => {
  const { transport, clock, take, signal, missing, onDenied } = deps;
  signal.addEventListener('abort', subscribeToEvents(transport, take, onDenied));
  if (transport.isMonitoring) take({ kind: 'ports', at: clock.now() }, false);
  const [self, found] = await Promise.all([
    requestSelfInfo(transport, () => clock.now(), signal),
    discover({ ...deps, onStatsz: (answered) => (answered ? missing.delete('STATSZ') : missing.add('STATSZ')) }),
  ]);
  if (!found.ok) return found;
  if (transport.isMonitoring) return ok(toMonitorIdentity(self));
  self.missing.forEach((what) => missing.add(what));
  return ok(toIdentity({ ...self, missing: [...missing] }));
};
