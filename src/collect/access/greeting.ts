import type { Clock } from '#domain/base/clock.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import { ok, type Result } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';
import { subscribeToEvents } from '#collect/intake/event-subscriptions.ts';
import type { Ingest } from '#collect/intake/ingest.ts';
import type { StreamRounds } from '#collect/polls/stream-rounds.ts';
import type { AccountAccessProbe } from './account-access-probe.ts';
import type { AccountIndex } from './account-index.ts';
import { discover, type DiscoverDeps } from './discover.ts';
import { requestSelfInfo, toIdentity, toMonitorIdentity, type DiscoveryProblem } from './identity.ts';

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
