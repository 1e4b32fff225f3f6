import * as v from 'valibot';
import { accountId, type StreamKey } from '#domain/base/ids.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { severities } from '#domain/cluster/diagnosis/finding.ts';
import type { FindingSpell } from '#domain/cluster/diagnosis/finding-log.ts';
import { metaLosses, type AffectedStreams, type IncidentRecord } from '#domain/cluster/incidents/incident.ts';
import { Dictionary, mebibyte, saved, type HistoryPart } from './history-format.ts';
import { savedPart } from './history-parts.ts';

const { time, count, server, domain, stream, code, list, kind, numbers } = saved;

const incidentTime = v.variant('kind', [
  kind('seen', { at: time }),
  kind('unseen', { from: v.nullable(time), at: time }),
]);
const affectedStream = { key: stream, accountName: v.string() };
const affectedStreams = v.object({ count, named: list(v.object(affectedStream)), others: v.exactOptional(numbers) });
const incident = {
  begin: incidentTime,
  unseenSince: v.nullable(time),
  hasGap: v.boolean(),
  servers: list(v.object({ name: server, announced: v.boolean() })),
  metas: list(v.object({ domain, loss: v.picklist(metaLosses) })),
};

const name = v.string();
const amount = v.number();
const subject = v.union([
  v.intersect([savedPart, v.object({ name })]),
  kind('account', { name, account: v.pipe(name, v.transform(accountId)) }),
  kind('cluster', { name }),
]);
const ofFinding = {
  code: code<FindingCode>(),
  severity: v.picklist(severities),
  values: v.record(
    name,
    v.union([
      name,
      amount,
      list(name),
      v.object({ bytes: amount }),
      v.object({ duration: amount }),
      v.object({ share: amount }),
      v.object({ time }),
      v.object({ text: name }),
    ]),
  ),
};
const openFinding = v.object({
  ...ofFinding,
  id: name,
  subjects: v.pipe(v.tupleWithRest([subject], subject), v.readonly()),
  count,
  causedBy: list(name),
  firstSeen: time,
  lastSeen: time,
  phase: v.literal('open'),
});

export const incidentsPart = {
  name: 'incidents',
  maxBytes: 12 * mebibyte,
  head: v.object({
    /** Since when Conclave was running but not watching. */
    blindSince: v.nullable(time),
    open: v.nullable(v.object(incident)),
    /** The open findings. One that cannot be read is `null`, and is found again like a new one. */
    problems: v.optional(list(v.fallback(v.nullable(openFinding), null)), []),
    /** What the numbers in `others` stand for. */
    streams: v.optional(list(stream), []),
    ended: list(
      v.object({
        ...incident,
        id: count,
        end: v.nullable(incidentTime),
        unavailable: affectedStreams,
        degraded: affectedStreams,
      }),
    ),
  }),
  /** The streams of the open incident. */
  item: v.object({ ...affectedStream, wasUnavailable: v.boolean() }),
};

export type SavedProblems = v.InferOutput<typeof incidentsPart.head>['problems'];
type EndedIncidents = Pick<v.InferOutput<typeof incidentsPart.head>, 'ended' | 'streams'>;

export function savedIncidents(ended: readonly IncidentRecord[]): EndedIncidents {
  const keys = new Dictionary<StreamKey>();
  const numbered = ({ others, ...rest }: AffectedStreams) =>
    others ? { ...rest, others: others.map((key) => keys.indexOf(key)) } : rest;
  return {
    ended: ended.map((one) => ({ ...one, unavailable: numbered(one.unavailable), degraded: numbered(one.degraded) })),
    streams: keys.values,
  };
}

export function restoredIncidents({ ended, streams }: EndedIncidents): readonly IncidentRecord[] {
  const withKeys = ({ others, ...rest }: v.InferOutput<typeof affectedStreams>) =>
    others ? { ...rest, others: others.map((index) => streams[index]).filter((key) => key !== undefined) } : rest;
  return ended.map((one) => ({ ...one, unavailable: withKeys(one.unavailable), degraded: withKeys(one.degraded) }));
}

/** The latest first. */
export const findingsPart: HistoryPart<null, FindingSpell> = {
  name: 'findings',
  maxBytes: 6 * mebibyte,
  head: v.null(),
  item: v.object({
    ...ofFinding,
    subject,
    from: time,
    to: v.nullable(time),
    isCutShort: v.exactOptional(v.literal(true)),
  }),
};
