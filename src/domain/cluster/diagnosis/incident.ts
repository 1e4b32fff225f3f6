import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { compareSeverity, type Finding, type Severity } from './finding.ts';
import type { FindingIntent } from './intent.ts';

/** One cause with all its findings, from the first of them until the cluster has recovered. */
export interface Incident {
  /** The id of the finding that opened it. If the same trouble returns later, only `since` differs. */
  readonly id: string;
  /** The worst of its open findings; without any, the last that it had. */
  readonly severity: Severity;
  /** The cause, then its consequences, worst first. Those that have cleared stay, as `quiet`. */
  readonly findings: readonly [Finding, ...Finding[]];
  readonly since: LocalMs;
  /** `recovering`: no finding is open, but that is not proven yet. A `resolved` incident is listed for some minutes. */
  readonly phase: 'open' | 'recovering' | 'resolved';
  readonly resolvedAt: LocalMs | null;
  /** The times in the record of its outage, if it has one. Show them with `timesOf`. */
  readonly outage?: { readonly begin: LocalMs; readonly end: LocalMs | null } | undefined;
  /** Only if the cause is a server that was down. */
  readonly replicas?: ReplicaRecovery;
  /** `null` if there is none, it has run out, or the incident has become worse since. */
  readonly triage: Triage | null;
}

/** The stream replicas on a server. */
export interface ReplicaRecovery {
  readonly server: ServerName;
  readonly inSync: number;
  readonly of: number;
}

export type TriageDecision =
  /** Someone is on it. Lasts until the incident is resolved. */
  | { readonly kind: 'acknowledged' }
  /** Neither counted nor reported until then. `accepted`: it is meant to be so, and `until` is the review date. */
  | { readonly kind: 'muted' | 'accepted'; readonly reason: string; readonly until: LocalMs };

/** How bad an incident is. */
export interface IncidentExtent {
  readonly severity: Severity;
  /** The number of its cause's subjects. */
  readonly count: number;
  /** The codes of its open P1 findings. */
  readonly critical: readonly string[];
}

export type Triage = IncidentTriage | (FindingIntent & { readonly planned?: never });

/** What a person has decided about an incident, and how bad it was then. */
type IncidentTriage = TriageDecision &
  IncidentExtent & {
    readonly by: string | null;
    readonly at: LocalMs;
    /** Only of a mute that was decided before its incident. It then says what is covered. */
    readonly planned?: PlannedStop;
  };

/** A stop of a server for maintenance. */
export interface PlannedStop {
  readonly server: ServerName;
  /** The id of the process that will stop. */
  readonly process: string;
  /** The keys of the streams and consumers that may stop with it. */
  readonly assets: readonly string[];
}

export type TriageRequest =
  | IncidentTriageRequest
  | PlannedStopRequest
  | CloseLossRequest
  | RecognitionRequest
  | IntendRequest
  | WithdrawIntentRequest;

/** Marks a finding as intended for each of its subjects. */
export interface IntendRequest {
  readonly intend: string;
  /** What the person has seen. It is refused if the finding has become another, or has grown. */
  readonly code: string;
  readonly count: number;
}

export interface WithdrawIntentRequest {
  /** The id of an intent, or of a finding to withdraw all that cover it. */
  readonly withdraw: string;
}

/** Gives up the messages that an incident reports as lost. */
export interface CloseLossRequest {
  readonly incident: string;
  /** Losses that are found after `seenAt` stay open, because the person has not seen them. */
  readonly close: { readonly reason: string; readonly seenAt: LocalMs };
}

/** Answers `clusterUnrecognised`. */
export interface RecognitionRequest {
  readonly cluster: 'rebuilt' | 'another';
}

export interface PlannedStopRequest {
  readonly server: ServerName;
  /** `null` withdraws it. */
  readonly mute: { readonly reason: string; readonly until: LocalMs; readonly assets: readonly string[] } | null;
}

export interface IncidentTriageRequest {
  readonly incident: string;
  /** `null` withdraws the decision. */
  readonly decision: TriageDecision | null;
}

/** In characters. */
export const maxReasonLength = 300;

/** The incidents that need attention. */
export interface ProblemCount {
  readonly count: number;
  readonly worst: Severity | null;
  /** Open, but muted or accepted. */
  readonly setAside: number;
  /** Findings beyond the limit of their rule, which belong to no incident. */
  readonly unlisted: number;
  /** The streams that are full and have no finding for that yet, with the first of their names. */
  readonly justFull?: { readonly count: number; readonly first: string };
  /** Servers whose incident does not count, or will not once they stop. Not for a tenant. */
  readonly mutedServers?: readonly MutedServer[];
}

/** A server that is muted for maintenance. */
export interface MutedServer {
  readonly server: ServerName;
  readonly until: LocalMs;
  /** Its incident counts anyway, because more is affected than was accepted. */
  readonly isLifted: boolean;
}

export function isSetAside({ triage }: Incident): boolean {
  return triage !== null && triage.kind !== 'acknowledged';
}

export function isIntended({ triage }: Incident): boolean {
  return triage?.kind === 'intended';
}

/** Whether an incident counts as a problem right now. */
export function isProblem(incident: Incident): boolean {
  return incident.phase === 'open' && incident.severity !== 'advice' && !isSetAside(incident);
}

export function countProblems(incidents: readonly Incident[], unlisted: number): ProblemCount {
  const severities = incidents.filter(isProblem).map(({ severity }) => severity);
  const setAside = incidents.filter(
    (one) => one.phase === 'open' && one.severity !== 'advice' && isSetAside(one) && !isIntended(one),
  );
  const worst = severities.toSorted(compareSeverity)[0] ?? null;
  return { count: severities.length, worst, setAside: setAside.length, unlisted };
}

/** Whether something does not work or has lost redundancy. A P3 only warns of trouble to come. */
export function isDegraded(problems: Pick<ProblemCount, 'worst'> | null): boolean {
  return problems?.worst === 'P1' || problems?.worst === 'P2';
}

/** Without a connection, the one thing that is known is that Conclave has lost it. */
export function isKnownWhenDisconnected({ phase, findings: [{ code }] }: Incident): boolean {
  return phase === 'open' && (code === 'clusterUnreachable' || code === 'conclaveRefused');
}

/** The finding that names an incident: its cause, or what is left once that has cleared. */
export function leadFinding({ findings }: Incident): Finding {
  return findings.find(({ phase }) => phase === 'open') ?? findings[0];
}
