import { keepIdentity } from '../../base/equality';
import type { LocalMs } from '../../base/time';
import type { ClusterModel } from '../model/cluster-model';
import type { Finding } from '../model/finding';
import type { FindingRule } from './finding-rule';
import { apiLimitReached } from './finding-rules/api-limit';
import { consumerDelivery } from './finding-rules/consumer-delivery';
import { metaLeaderless } from './finding-rules/meta-leaderless';
import { metaNoQuorum } from './finding-rules/meta-no-quorum';
import { metaOneShort } from './finding-rules/meta-one-short';
import { metaRescue } from './finding-rules/meta-rescue';
import { serverNotResponding } from './finding-rules/server-not-responding';
import { serverUnhealthy } from './finding-rules/server-unhealthy';
import { storageFull } from './finding-rules/storage-full';
import { streamOffline } from './finding-rules/stream-offline';
import {
  streamDegraded,
  streamFull,
  streamLeaderless,
  streamNoQuorum,
  streamStalled,
  streamUnavailable,
} from './finding-rules/streams';
import { advanceTracks, findingOf, type FindingTracks } from './hysteresis';

const rules: readonly FindingRule[] = [
  serverNotResponding,
  metaLeaderless,
  metaNoQuorum,
  metaOneShort,
  metaRescue,
  apiLimitReached,
  streamUnavailable,
  streamOffline,
  streamNoQuorum,
  storageFull,
  serverUnhealthy,
  streamLeaderless,
  streamDegraded,
  streamFull,
  streamStalled,
  consumerDelivery,
];

export interface Diagnosis {
  readonly tracks: FindingTracks;
  /** The end of the last liveness poll evaluated. Each poll counts once, however often the model is assembled. */
  readonly judged: LocalMs | null;
  /** P1 first, then oldest first. */
  readonly findings: readonly Finding[];
}

export const noDiagnosis: Diagnosis = { tracks: new Map(), judged: null, findings: [] };

/** Updates the findings for this model. While Conclave's connection is down, none are raised or cleared. */
export function diagnose(before: Diagnosis, model: ClusterModel): Diagnosis {
  const round = model.rounds.get('liveness');
  if (model.link !== 'live' || !round || round.interrupted || round.answered.length === 0) return before;
  if (before.judged !== null && round.endedAt <= before.judged) return before;
  const verdicts = rules.flatMap((rule) => rule(model));
  const tracks = advanceTracks(before.tracks, verdicts, model.now);
  const findings = [...tracks.values()].filter(({ raised }) => raised).map(findingOf);
  return { tracks, judged: round.endedAt, findings: keepIdentity(before.findings, findings.sort(bySeverity)) };
}

function bySeverity(a: Finding, b: Finding): number {
  if (a.severity !== b.severity) return a.severity < b.severity ? -1 : 1;
  return a.firstSeen - b.firstSeen || (a.id < b.id ? -1 : 1);
}
