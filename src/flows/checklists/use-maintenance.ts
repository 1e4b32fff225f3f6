import * as v from 'valibot';
import { useMemo } from 'react';
import { figuresOf, readFigures } from '../../domain/actions/checklists/comparison';
import { maintenanceModes, maintenanceOf, type MaintenanceMode } from '../../domain/actions/checklists/maintenance';
import { newestStart } from '../../domain/actions/checklists/rolling-restart';
import { assetsOf, tagOf } from '../../domain/actions/checklists/stop-impact';
import { domainName, serverName, type ServerName } from '../../domain/base/ids';
import { localMs, serverMs, type DurationMs } from '../../domain/base/time';
import { useEngine } from '../../state/engine-context';
import { useIsAccountReachable } from '../../state/use-access';
import { useStaleness } from '../../state/use-engine-state';
import { useEvacuationCluster } from '../../state/use-evacuation';
import { searchChoice, searchText, usePageSearch } from '../../state/use-page-search';
import { useAllConsumers, useEvacuationRun } from '../../state/use-rows';
import { useTranslation } from '../../ui/translate';
import { useNow } from '../../ui/use-now';
import { useLeaderPlan } from '../use-leader-plan';

const hour: DurationMs = 3_600_000;
/** A maintenance that is abandoned mutes no longer than this. */
const mutePeriods: Readonly<Record<MaintenanceMode, DurationMs>> = {
  restart: hour,
  offline: 12 * hour,
  remove: 4 * hour,
};

const anyText = v.fallback(v.string(), '');
const notBegun = { since: '', before: '', prepared: '', accepted: '', until: '', muted: '', balanced: '' };

/** The URL holds all that the operator has decided, so a reload or a colleague continues from there. */
const search = v.object({
  mode: searchChoice(['', ...maintenanceModes]),
  domain: searchText(''),
  since: searchText(''),
  before: searchText(''),
  prepared: anyText,
  accepted: anyText,
  until: searchText(''),
  muted: searchText(''),
  balanced: searchText(''),
});

export type MaintenanceState = NonNullable<ReturnType<typeof useMaintenance>>;

/** The maintenance of a server, or with `null` of all. Returns `null` while the cluster is loading. */
export function useMaintenance(name: ServerName | null, defaultMode: MaintenanceMode) {
  const { t } = useTranslation();
  const engine = useEngine();
  const [url, set] = usePageSearch(search);
  const seen = useEvacuationCluster();
  const isStale = useStaleness() !== null;
  const { rows: consumers } = useAllConsumers();
  const run = useEvacuationRun();
  const isReached = useIsAccountReachable();
  const balance = useLeaderPlan(null);
  const isBalanced = url.balanced !== '' || !balance.steers || balance.steps.length === 0;
  const until = Number(url.until);
  const isAgreed = useNow() < until;
  const mode = name === null ? 'restart' : url.mode || defaultMode;
  const derived = useMemo(() => {
    if (seen === null) return null;
    const cluster = isStale ? { ...seen, link: 'stale' as const } : seen;
    const since = Date.parse(url.since);
    const choices = {
      ...{ server: name, mode, isBalanced, domain: domainName(url.domain) },
      since: Number.isNaN(since) ? null : serverMs(since),
      prepared: isAgreed ? { server: serverName(url.prepared), accepted: new Set(url.accepted.split('.')) } : null,
    };
    return { cluster, choices, ...maintenanceOf({ cluster, consumers, run, isReached }, choices) };
  }, [seen, isStale, url, name, mode, isBalanced, isAgreed, consumers, run, isReached]);
  if (derived === null) return null;
  const { cluster, choices, server, impact } = derived;

  /** Records the state before anything is changed. */
  function begin(): void {
    const newest = newestStart(cluster, server?.domain ?? choices.domain);
    const since = name === null ? newest : (server?.started ?? null);
    if (choices.since === null && since !== null)
      set({ since: new Date(since).toISOString(), before: figuresOf(cluster, name).join('.') });
  }

  /** Accepts what stops with the server, and mutes that. */
  async function prepare(): Promise<void> {
    if (server === null || impact === null) return;
    begin();
    const assets = assetsOf(impact);
    const end = localMs(Date.now() + mutePeriods[mode]);
    const mute = { reason: t('checks:mute.reason'), until: end, assets };
    const { ok } = await engine.request('triage', { server: server.name, mute });
    set({ prepared: server.name, accepted: assets.map(tagOf).join('.'), until: String(end), muted: ok ? 'yes' : '' });
  }

  async function cancel(): Promise<void> {
    if (url.muted !== '') await engine.request('triage', { server: serverName(url.prepared), mute: null });
    set(notBegun);
  }

  return {
    ...derived,
    ...{ balance, begin, prepare, cancel, mutePeriod: mutePeriods[mode], before: readFigures(url.before) },
    /** `null` unless the current server is prepared. */
    mute: choices.prepared?.server === server?.name && impact !== null ? { until, isStored: url.muted !== '' } : null,
    chooseMode: (chosen: MaintenanceMode) => set({ mode: chosen }),
    onBalanced: () => set({ balanced: 'yes' }),
  };
}
