import { intersectionOf } from '#domain/base/subjects.ts';
import { applyTransform } from '#domain/config/schema/apply-transform.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { patternMatches } from '#domain/session/access/rights.ts';
import { isServerSubject } from '#domain/session/access/server-subject.ts';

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
