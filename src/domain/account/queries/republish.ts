import type { ReportedStreamConfig } from '../../replies/jsz';
import { err, ok, type Result } from '../../../lib/result';
import type { StreamMessage } from './messages';
import { headerFault, type Publication } from './publish';
import { isPublishable, matchesStreamSubjects } from './publish-draft';

/** A stored message, ready to be published to its stream once more. */
export interface Republication {
  readonly publication: Publication;
  /** The names of the headers that were left out. */
  readonly dropped: readonly string[];
  readonly warnings: readonly ('displaces' | 'transformed')[];
}

/**
 * Leaves out the `Nats-` headers, which are orders to the server and were carried out the first time: the id would
 * make it a duplicate, an expectation would fail, a roll-up would purge newer messages. The new id follows from the
 * stored message, so a second attempt is a duplicate of the first.
 */
export function republicationOf(
  { seq, time, subject, body, headers }: StreamMessage,
  config: ReportedStreamConfig | null,
): Result<Republication, 'unknown' | 'sealed' | 'subject' | 'headers'> {
  if (config === null) return err('unknown');
  if (config.sealed) return err('sealed');
  if (!isPublishable(subject) || !matchesStreamSubjects(config.subjects, subject)) return err('subject');
  if (headers.kind !== 'read') return err('headers');
  const kept = headers.fields.filter(([name]) => !isOrder(name));
  if (kept.some(([name, value]) => headerFault(name, value) !== null)) return err('headers');
  const id = `again-${String(seq)}-${String(time)}`;
  return ok({
    publication: { subject, body, headers: kept, id, lastSequence: null, lastSubjectSequence: null, ttl: null },
    dropped: [...new Set(headers.fields.map(([name]) => name).filter(isOrder))],
    warnings: [
      ...(config.maxMessagesPerSubject === 'unlimited' ? [] : (['displaces'] as const)),
      ...(config.other['subject_transform'] == null ? [] : (['transformed'] as const)),
    ],
  });
}

function isOrder(header: string): boolean {
  return header.toLowerCase().startsWith('nats-');
}
