import { overlaps } from '../../../lib/period';
import { streamPlace, type AccountId } from '../../base/ids';
import type { IncidentRecord, IncidentTimes } from '../incidents/incident';
import { maxNamedStreams } from '../incidents/log';
import { streamOfPart, type ClusterPart } from '../model/cluster-part';
import type { HistoryQuery } from '../model/history-query';
import type { Finding, FindingSubject } from './finding';
import type { FindingSpell } from './finding-log';
import { subjectKey } from './subjects';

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
