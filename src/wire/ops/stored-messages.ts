import { gapCount, type StoredMessages } from '#domain/config/removal/stored-messages.ts';
import { counter, entries, field, fields, list, optional, text } from '#wire/decode.ts';
import { apiFamily } from '#wire/family.ts';
import { storedOf } from '#wire/stored.ts';

/** `STREAM.INFO`, with the deleted sequences and the subjects if it lists all of them. */
export const storedMessagesReply = apiFamily<StoredMessages>('STREAM.INFO', (reply) => {
  const stored = storedOf(reply);
  const state = field(reply, 'state', fields);
  const gaps = optional(state, 'deleted', list(counter), []);
  const subjects = entries((subject, value) => [subject, counter(value)] as const);
  const bySubject = new Map(optional(state, 'subjects', subjects, []));
  return {
    ...stored,
    retention: optional(field(reply, 'config', fields), 'retention', text, 'limits'),
    ...(gaps.length === gapCount(stored) && { gaps }),
    ...(bySubject.size > 0 && bySubject.size >= stored.subjectCount && { bySubject }),
  };
});
