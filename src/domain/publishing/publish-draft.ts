import { count, type Count } from '#domain/base/count.ts';
import { isToken } from '#domain/base/token.ts';
import { bodyOf, lacksContent, type BodyFile } from './body-file.ts';
import {
  fillTemplate,
  headerFault,
  maxPublishCount,
  type HeaderLines,
  type Publication,
  type PublishManyArgs,
} from './publish.ts';

/** The raw input of the publish form. */
export interface PublishDraft {
  readonly mode: 'one' | 'many';
  readonly subject: string;
  readonly body: string;
  /** The Protobuf type that the text body is JSON of. Empty: the text is sent as it is. */
  readonly type: string;
  /** Replaces the text body. */
  readonly file: BodyFile | null;
  readonly headers: readonly { readonly name: string; readonly value: string }[];
  readonly id: string;
  readonly lastSequence: string;
  readonly lastSubjectSequence: string;
  readonly ttl: string;
  readonly from: string;
  readonly count: string;
  readonly every: string;
}

export const emptyDraft: PublishDraft = {
  ...{ mode: 'one', subject: '', body: '', type: '', file: null, headers: [] },
  ...{ id: '', lastSequence: '', lastSubjectSequence: '', ttl: '' },
  ...{ from: '1', count: '60', every: '1000' },
};

type DraftField = Exclude<keyof PublishDraft, 'mode' | 'headers' | 'body' | 'id'>;
type PublishFieldFault = 'subject' | 'number' | 'ttl' | 'count' | 'file';

/** A draft's errors, by field and by header index. */
export interface DraftFaults {
  readonly fields: Partial<Readonly<Record<DraftField, PublishFieldFault>>>;
  readonly headers: readonly ('name' | 'value' | 'reserved' | null)[];
}

/** Dot-separated tokens without wildcards. */
export function isPublishable(subject: string): boolean {
  return new TextEncoder().encode(subject).byteLength <= 2048 && subject.split('.').every(isToken);
}

/** The subject of the draft's first message. The time in a template is only an example, of the right form. */
export function firstSubject({ mode, subject, from }: PublishDraft): string {
  return mode === 'one' ? subject : fillTemplate(subject, { n: Number(from), time: '2000-01-01T00:00:00.000Z' });
}

export function faultsOf(draft: PublishDraft): DraftFaults {
  const fields: Partial<Record<DraftField, PublishFieldFault>> = {};
  if (!isPublishable(draft.subject)) fields.subject = 'subject';
  if (draft.mode === 'one') {
    if (lacksContent(draft.file)) fields.file = 'file';
    if (sequence(draft.lastSequence) === undefined) fields.lastSequence = 'number';
    if (sequence(draft.lastSubjectSequence) === undefined) fields.lastSubjectSequence = 'number';
    if (timeToLive(draft.ttl) === undefined) fields.ttl = 'ttl';
  } else {
    if (parseInteger(draft.from) === null) fields.from = 'number';
    if (parseInteger(draft.every) === null) fields.every = 'number';
    const messageCount = parseInteger(draft.count);
    if (messageCount === null || messageCount < 1 || messageCount > maxPublishCount) fields.count = 'count';
  }
  return { fields, headers: draft.headers.map(({ name, value }) => headerFault(name.trim(), value)) };
}

export function isFaultless({ fields, headers }: DraftFaults): boolean {
  return Object.keys(fields).length === 0 && headers.every((fault) => fault === null);
}

/** The draft must be valid. */
export function publicationOf(draft: PublishDraft): Publication {
  return {
    subject: draft.subject,
    body: bodyOf(draft.body, draft.file),
    headers: headerLinesOf(draft),
    id: draft.id === '' ? null : draft.id,
    lastSequence: sequence(draft.lastSequence) ?? null,
    lastSubjectSequence: sequence(draft.lastSubjectSequence) ?? null,
    ttl: timeToLive(draft.ttl) ?? null,
  };
}

/** The draft must be valid. */
export function publishManyArgsOf(draft: PublishDraft): Omit<PublishManyArgs, 'stream'> {
  const { subject, body } = draft;
  return {
    ...{ subject, body, headers: headerLinesOf(draft), id: draft.id === '' ? null : draft.id },
    from: parseInteger(draft.from) ?? 1,
    count: parseInteger(draft.count) ?? 1,
    every: parseInteger(draft.every) ?? 0,
  };
}

export function headerLinesOf({ headers }: PublishDraft): HeaderLines {
  return headers.map(({ name, value }) => [name.trim(), value] as const);
}

/** Returns `null` for empty input and `undefined` for invalid input. */
function sequence(text: string): Count | null | undefined {
  const digits = text.trim();
  if (digits === '') return null;
  return /^\d{1,19}$/.test(digits) ? count(BigInt(digits)) : undefined;
}

function timeToLive(text: string): number | 'never' | null | undefined {
  const word = text.trim().toLowerCase();
  if (word === '' || word === 'never') return word === '' ? null : 'never';
  const seconds = parseInteger(word.replace(/s$/, ''));
  return seconds === null || seconds < 1 ? undefined : seconds;
}

function parseInteger(text: string): number | null {
  return /^\d{1,9}$/.test(text.trim()) ? Number(text) : null;
}
