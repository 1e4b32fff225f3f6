import { intersectionOf } from '../base/subjects';
import { applyTransform } from '../config/schema/apply-transform';
import type { StreamConfig } from '../config/stream/fields';
import { patternMatches } from '../session/access/rights';
import { isServerSubject } from '../session/access/server-subject';

export type SubjectRefusal = 'serverSubject' | 'foreignSubject';

export function matchesStreamSubjects(subjects: readonly string[], subject: string): boolean {
  return subjects.some((pattern) => patternMatches(pattern, subject.split('.')));
}

/**
 * Why nothing may be published to a subject. Imports and mappings can lead any subject to the API, so only the stream's
 * own are allowed. `subjects`: `null` if they are unknown.
 */
export function subjectRefusal(subjects: readonly string[] | null, subject: string): SubjectRefusal | null {
  if (isServerSubject(subject)) return 'serverSubject';
  return subjects === null || matchesStreamSubjects(subjects, subject) ? null : 'foreignSubject';
}

export function storedSubject({ subjectTransform: transform }: StreamConfig, subject: string): string {
  if (transform === null || transform.destination === '') return subject;
  const source = transform.source === '' ? '>' : transform.source;
  return intersectionOf(subject, source) === null ? subject : applyTransform(subject, source, transform.destination);
}
