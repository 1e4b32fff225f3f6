import { overlaps } from '#lib/period.ts';
import { streamPlace, type AccountId } from '#domain/base/ids.ts';
import type { IncidentRecord, IncidentTimes } from '#domain/cluster/incidents/incident.ts';
import { maxNamedStreams } from '#domain/cluster/incidents/log.ts';
import { streamOfPart, type ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import type { Finding, FindingSubject } from './finding.ts';
import type { FindingSpell } from './finding-log.ts';
import { subjectKey } from './subjects.ts';

/** A past or present finding, for the subjects that had it at the same times. */
export type FindingRecord = IncidentTimes & Pick<Finding, 'id' | 'code' | 'severity' | 'subjects' | 'count' | 'values'>;

export type PastIncident = IncidentRecord | FindingRecord;

export function newestFirst(incidents: readonly PastIncident[]): readonly PastIncident[] {
  return incidents.toSorted((a, b) => b.begin.at - a.begin.at);
}

const maxRecords = 500;

/** The latest that a query selects, by id. */
export function findingRecords(
  spells: readonly FindingSpell[],
  query: HistoryQuery,
): ReadonlyMap<string, FindingRecord> {
  const records = new Map<string, FindingRecord>();
  for (const spell of spells.filter((one) => isSelected(one, query))) {
    const { code, severity, subject, values, from, to, isCutShort } = spell;
    const id = JSON.stringify([code, from, to, values]);
    const { subjects, count = 0 } = records.get(id) ?? {};
    records.set(id, {
      id,
      code,
      severity,
      values,
      subjects: subjects === undefined ? [subject] : count < maxNamedStreams ? [...subjects, subject] : subjects,
      count: count + 1,
      begin: { kind: 'seen', at: from },
      end: to === null || isCutShort ? null : { kind: 'seen', at: to },
      unseenSince: isCutShort ? to : null,
    });
  }
  return new Map([...records].slice(-maxRecords));
}

/** `null`: it has no page, or is an account. */
export function partOfSubject(subject: FindingSubject): ClusterPart | null {
  return subject.kind === 'account' || subject.kind === 'cluster' ? null : subject;
}

export function accountOfSubject(subject: FindingSubject): AccountId | null {
  if (subject.kind === 'account') return subject.account;
  const stream = streamOfPart(partOfSubject(subject));
  return stream === null ? null : streamPlace(stream).account;
}

function isSelected(spell: FindingSpell, { part, account, period }: HistoryQuery): boolean {
  return (
    overlaps({ from: spell.from, to: spell.to ?? Infinity }, period) &&
    (part === undefined || touches(spell, part)) &&
    (account === undefined || accountOfSubject(spell.subject) === account)
  );
}

/** A stream and its consumers share their troubles, but a consumer not those of its siblings. */
function touches({ subject, values }: FindingSpell, part: ClusterPart): boolean {
  if (subject.kind === part.kind) return subjectKey(subject) === subjectKey({ ...part, name: '' });
  if (part.kind === 'server') return [values['server'], values['servers']].flat().includes(part.server);
  const stream = streamOfPart(part);
  return stream !== null && streamOfPart(partOfSubject(subject)) === stream;
}
