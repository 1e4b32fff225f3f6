import * as v from 'valibot';
import { useEffect, useMemo } from 'react';
import type { GrantChange } from '#contract/features/runs.ts';
import { isPassed } from '#domain/actions/maintenance/checklist.ts';
import { figuresOf, readFigures, writeFigures } from '#domain/actions/maintenance/comparison.ts';
import { areStreamsCurrent } from '#domain/actions/maintenance/current-picture.ts';
import {
  maintenanceModes,
  maintenanceOf,
  serverInTurn,
  tagsOfStaying,
  type Maintenance,
  type MaintenanceChoices,
  type MaintenanceMode,
} from '#domain/actions/maintenance/maintenance.ts';
import { newestStart } from '#domain/actions/maintenance/rolling-restart.ts';
import { pageHolder } from '#domain/actions/maintenance/stop-grant.ts';
import { assetsOf, tagOf } from '#domain/actions/maintenance/stop-impact.ts';
import { domainName, serverName, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import { localMs, serverMs, type DurationMs } from '#domain/base/time.ts';
import { selectionOf, selectionText } from '#domain/cluster/failure-impact/selection.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import type { Run } from '#domain/runs/run.ts';
import { useIsAccountReachable } from '#state/account/use-access.ts';
import { useEvacuationCluster } from '#state/actions/use-evacuation.ts';
import { useMutedServers } from '#state/cluster/use-muted-servers.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useAllConsumers } from '#state/cluster/use-streams.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useRow } from '#state/engine/use-topic.ts';
import { searchChoice, searchText, usePageSearch } from '#state/use-page-search.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { useLeaderPlan, type LeaderSteps } from '#flows/leaders/use-leader-plan.ts';
import { useMaintenanceRun } from './use-maintenance-run.ts';

const hour: DurationMs = 3_600_000;
/** A maintenance that is abandoned mutes no longer than this. */
const mutePeriods: Readonly<Record<MaintenanceMode, DurationMs>> = {
  restart: hour,
  offline: 12 * hour,
  remove: 4 * hour,
};

const anyText = v.fallback(v.string(), '');
const notBegun = {
  away: '',
  since: '',
  before: '',
  led: '',
  moved: '',
  prepared: '',
  accepted: '',
  without: '',
  verified: '',
  until: '',
  muted: '',
  balanced: '',
};
const tagsIn = (text: string) => new Set(text.split('.').filter(Boolean));

/** The URL holds all that the operator has decided, so a reload or a colleague continues from there. */
const search = v.object({
  mode: searchChoice(['', ...maintenanceModes]),
  domain: searchText(''),
  skip: anyText,
  /** The server was seen down without having been prepared. */
  away: searchText(''),
  since: searchText(''),
  before: searchText(''),
  /** The tag of a server, and how many leaders had to leave it. */
  led: searchText(''),
  moved: anyText,
  prepared: anyText,
  accepted: anyText,
  /** The tags of the accounts whose leaders may stay. */
  without: anyText,
  /** The tag of a server, and its steps that were done before the stop. */
  verified: anyText,
  until: searchText(''),
  muted: searchText(''),
  /** How many leaders were moved, or `skipped`. */
  balanced: searchText(''),
});

export type MaintenanceState = NonNullable<ReturnType<typeof useMaintenance>>;

/** The maintenance of a server, or with `null` of several. Returns `null` while the cluster is loading. */
export function useMaintenance(name: ServerName | null, defaultMode: MaintenanceMode) {
  const { t } = useTranslation();
  const engine = useEngine();
  const [url, set] = usePageSearch(search);
  const seen = useEvacuationCluster();
  const now = useNow();
  const rounds = useCluster()?.rounds ?? [];
  const { rows: consumers } = useAllConsumers();
  const isStale = useStaleness() !== null || !areStreamsCurrent(rounds, localMs(now));
  const mutedServers = useMutedServers();
  const run = useRow('evacuation');
  const isReached = useIsAccountReachable();
  const balance = useLeaderPlan(null);
  const lacksAccess = seen?.streams.some((stream) => stream.replicas.length > 1 && !isReached(stream)) ?? false;
  const balanceState = balanceStateOf(url.balanced, balance, lacksAccess);
  const until = Number(url.until);
  const isAgreed = now < until;
  const mode = name === null ? 'restart' : url.mode || defaultMode;
  const chosen = useMemo((): MaintenanceChoices => {
    const since = Date.parse(url.since);
    const [verifiedServer, ...verifiedSteps] = tagsIn(url.verified);
    return {
      server: name,
      mode,
      balance: balanceState,
      domain: domainName(url.domain),
      skipped: selectionOf(url.skip),
      passedOver: tagsIn(url.without),
      verified: verifiedServer === undefined ? null : { server: verifiedServer, steps: verifiedSteps },
      since: Number.isNaN(since) ? null : serverMs(since),
      prepared: isAgreed ? { server: serverName(url.prepared), accepted: tagsIn(url.accepted) } : null,
    };
  }, [url, name, mode, balanceState, isAgreed]);
  const inTurn = seen && serverInTurn(seen, chosen);
  const decision = useRow('stopDecision', inTurn === null ? null : { server: inTurn });
  const derived = useMemo(() => {
    if (seen === null) return null;
    const cluster = isStale ? { ...seen, link: 'stale' as const } : seen;
    return { cluster, choices: chosen, ...maintenanceOf({ cluster, consumers, run, decision }, chosen) };
  }, [seen, isStale, chosen, consumers, run, decision]);
  const verified = derived && verifiedText(derived, derived.choices);
  useEffect(() => {
    if (verified !== null && verified !== url.verified) set({ verified });
  }, [verified, url.verified, set]);
  const isGone = mode === 'remove' && derived?.cluster.link === 'live' && isGoneUnprepared(derived, derived.choices);
  useEffect(() => {
    if (isGone && url.prepared === '') set({ away: 'yes' });
  }, [isGone, url.prepared, set]);
  const note =
    derived?.choices.since == null ? null : { server: name, search: { ...url, mode }, progress: progressOf(derived) };
  const cancelRun = useMaintenanceRun(note, () => set(notBegun));
  if (derived === null) return null;
  const { cluster, choices, server, impact, steps } = derived;
  const domain = server?.domain ?? choices.domain;
  const [ledBy, ledCount] = url.led.split('.');
  const led = ledBy === tagOf(name ?? server?.name ?? '') ? Number(ledCount) || 0 : null;
  const leaders = steps.find((step) => step.id === 'leaders');
  const leadersLeft =
    leaders === undefined || isPassed(leaders)
      ? 0
      : leaders.streams + Number(leaders.leadsMeta && !leaders.lacksSystemUser);
  const moved = tagsIn(url.moved);

  /** Records the state before anything is changed. */
  function begin(): void {
    const since = (name === null ? null : server?.started) ?? newestStart(cluster, domain);
    if (since === null) return;
    const before = writeFigures(figuresOf(cluster, name, domain));
    set({
      ...(choices.since === null && { since: new Date(since).toISOString(), before, ...(domain && { domain }) }),
      ...(server !== null && led === null && { led: `${tagOf(server.name)}.${String(leadersLeft)}`, moved: '' }),
    });
  }

  function onMoveSent(stream: StreamKey): void {
    begin();
    set({ moved: [...new Set([...(led === null ? [] : moved), tagOf(stream)])].join('.') });
  }

  /** Takes the grant, accepts what stops with the server, and mutes that. */
  async function prepare(): Promise<GrantChange> {
    if (server === null || impact === null) return 'notStored';
    const assets = assetsOf(impact);
    const end = localMs(Date.now() + mutePeriods[mode]);
    const granted = await engine.request('takeStopGrant', { server: server.name, holder: pageHolder, until: end });
    if (!granted.ok) return 'notStored';
    if (granted.value !== 'done') return granted.value;
    begin();
    const mute = { reason: t('maintenance:mute.reason'), until: end, assets };
    const { ok } = await engine.request('triage', { server: server.name, mute });
    set({ prepared: server.name, accepted: assets.map(tagOf).join('.'), until: String(end), muted: ok ? 'yes' : '' });
    return 'done';
  }

  /** The engine has the last word, because anyone can withdraw a mute. */
  function muteOf(): { readonly kind: 'on' | 'lifted' | 'failed'; readonly until: number } {
    const stored = mutedServers.find((one) => one.server === server?.name);
    if (stored === undefined) return { kind: url.muted === '' ? 'failed' : 'lifted', until };
    return { kind: stored.isLifted ? 'lifted' : 'on', until: stored.until };
  }

  function passOver(): void {
    begin();
    set({ without: [...new Set([...choices.passedOver, ...(leaders ? tagsOfStaying(leaders) : [])])].join('.') });
  }

  async function cancel(): Promise<void> {
    // A mute that seemed to fail may have been stored after all.
    if (url.prepared !== '')
      await engine.request('returnStopGrant', {
        server: serverName(url.prepared),
        holder: pageHolder,
        isCancelled: true,
      });
    await cancelRun();
    set(notBegun);
  }

  return {
    ...derived,
    consumers,
    decision,
    /** There is nothing left to prepare, so the page follows the server's replacement instead. */
    isReplacement: isGone || (mode === 'remove' && url.away !== ''),
    domain,
    balance,
    begin,
    onMoveSent,
    prepare,
    cancel,
    mutePeriod: mutePeriods[mode],
    figures: { before: readFigures(url.before), now: figuresOf(cluster, name, domain) },
    /** The leaders that had to leave the server, and those that still must. */
    leaders: { all: Math.max(led ?? 0, leadersLeft), left: leadersLeft },
    /** The streams that were asked to leave the current server from this page. */
    moved: led === null || moved.size === 0 ? [] : cluster.streams.filter(({ key }) => moved.has(tagOf(key))),
    balanced: url.balanced,
    /** Whether some replicated stream is in an account without access. */
    lacksAccess,
    /** The accounts whose leaders cannot leave the current server. */
    inaccessible: leaders?.inaccessible ?? [],
    passOver,
    /** `null` unless the current server is prepared. */
    mute: choices.prepared?.server === server?.name && impact !== null ? muteOf() : null,
    chooseMode: (next: MaintenanceMode) => set({ mode: next }),
    skip: (servers: readonly ServerName[]) => set({ skip: selectionText(servers) }),
    onBalanced: (count: number | 'skipped') => set({ balanced: String(count) }),
  };
}

function isGoneUnprepared({ server, steps }: Maintenance, { since }: MaintenanceChoices): boolean {
  if (server === null) return since === null;
  return (
    isNotResponding(server.presence) &&
    (since === null || steps.some((step) => step.id === 'copies' && !isPassed(step)))
  );
}

function progressOf({ steps, current }: Maintenance): Run['progress'] {
  return { done: current === null ? steps.length : steps.filter(isPassed).length, of: steps.length };
}

function balanceStateOf(
  balanced: string,
  { steers, steps }: LeaderSteps,
  lacksAccess: boolean,
): MaintenanceChoices['balance'] {
  if (balanced === 'skipped' || !steers) return 'skipped';
  if (balanced === '' && steps.length > 0) return 'open';
  return lacksAccess ? 'skipped' : 'done';
}

/** `null` unless the server is safe to stop. A skipped step stays so, even if the stop itself then moves the leaders. */
function verifiedText({ server, steps, current }: Maintenance, { verified }: MaintenanceChoices): string | null {
  if (server === null || current?.id !== 'stop' || current.state !== 'open') return null;
  const done = steps.filter(({ state }) => state === 'done').map(({ id }) => id);
  const tag = tagOf(server.name);
  return [tag, ...done.filter((id) => verified?.server !== tag || verified.steps.includes(id))].join('.');
}
