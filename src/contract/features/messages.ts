import * as v from 'valibot';
import type { SoughtField } from '#domain/messages/bodies/find-field.ts';
import type { WireValue } from '#domain/messages/bodies/find-protobuf-field.ts';
import {
  maxMatches,
  maxSearchTextLength,
  type LinesStep,
  type LinesStepArgs,
  type SearchStep,
  type SearchStepArgs,
  type Sought,
} from '#domain/messages/reading/message-search.ts';
import type {
  DeletedMap,
  MessageAt,
  MessagePage,
  PageRequest,
  StreamMessage,
} from '#domain/messages/reading/messages.ts';
import type { SubjectsRequest, SubjectsResult } from '#domain/messages/reading/subjects.ts';
import { compare, subtract, type Count } from '#domain/base/count.ts';
import { ofAccount } from '#contract/access.ts';
import {
  byKind,
  count,
  finite,
  list,
  serverTime,
  shape,
  stream,
  text,
  upTo,
  whole,
} from '#contract/arguments/fields.ts';
import { stopped } from '#contract/audit-rule.ts';
import { operation, typed } from '#contract/declare.ts';

const reading = ofAccount('operator', 'messages');
/** Far more than any screen asks for at once. */
const rows = upTo(100_000);
const step = {
  stream,
  from: count,
  to: count,
  filter: text,
};
const shortText = v.pipe(v.string(), v.maxLength(maxSearchTextLength));
/** Room for the longest text in UTF-8. */
const isShort = ({ length }: Uint8Array<ArrayBuffer>) => length <= 4 * maxSearchTextLength;
const wireValue = shape<WireValue>({
  number: whole,
  encodings: list(v.object({ wireType: whole, bytes: v.pipe(v.instance(Uint8Array), v.check(isShort)) }), 8),
  isDefault: v.boolean(),
  mayBePacked: v.boolean(),
});

const fields = {
  json: { path: shortText, value: shortText },
  protobuf: { parents: list(v.object({ number: whole, key: v.nullable(wireValue) }), 32), value: wireValue },
};

export const messagesContract = {
  /** `null`: the message does not exist, or no longer does. */
  'query:message': operation({
    access: reading,
    args: v.object({
      stream,
      at: byKind<MessageAt>({ sequence: { seq: count }, last: { subject: text }, next: { subject: text, seq: count } }),
    }),
    value: typed<StreamMessage | null>(),
    audit: 'readsOnly',
  }),
  'query:messagePage': operation({
    access: reading,
    args: shape<PageRequest>({
      stream,
      order: v.picklist(['newest', 'oldest']),
      from: v.nullable(count),
      filter: text,
      limit: rows,
    }),
    value: typed<MessagePage>(),
    audit: 'readsOnly',
  }),
  'query:messageSearch': operation({
    access: reading,
    args: shape<SearchStepArgs>({
      ...step,
      wanted: upTo(maxMatches),
      sought: byKind<Sought>({
        text: { text: shortText, matchCase: v.boolean() },
        ...fields,
      }),
      field: v.exactOptional(byKind<SoughtField>(fields)),
    }),
    value: typed<SearchStep>(),
    audit: 'readsOnly',
  }),
  'query:messageLines': operation({
    access: reading,
    args: shape<LinesStepArgs>({ ...step, only: v.nullable(list(count, maxMatches)) }),
    value: typed<LinesStep>(),
    audit: {
      entry: ({ stream, filter }) => ({ kind: 'messagesSave', stream, ...(filter !== '' && { item: filter }) }),
      end: ({ next, messages, bytes, isReplaced }, { from, to }) => {
        if (isReplaced) return { outcome: stopped };
        const tally = { messages, bytes, sequences: [from, subtract(next, 1)] } as const;
        return compare(next, to) > 0 ? { tally } : { tally, outcome: stopped, goesOn: true };
      },
      // A step's response may take this long to reach the page.
      seriesPause: 60_000,
    },
  }),
  /** The first sequence stored at or after that time; `null` if there is none. */
  'query:sequenceAt': operation({
    access: reading,
    args: v.object({ stream, time: serverTime }),
    value: typed<Count | null>(),
    audit: 'readsOnly',
  }),
  'query:deleted': operation({
    access: reading,
    args: v.object({ stream }),
    value: typed<DeletedMap>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  'query:subjects': operation({
    access: reading,
    args: shape<SubjectsRequest>({
      stream,
      filter: text,
      under: text,
      search: text,
      sort: v.picklist(['name', 'messages']),
      offset: whole,
      limit: rows,
      notBefore: finite,
      wanted: whole,
    }),
    value: typed<SubjectsResult>(),
    audit: 'readsOnly',
  }),
};
