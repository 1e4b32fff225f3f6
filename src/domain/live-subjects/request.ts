import type { AccountId } from '#domain/base/ids.ts';
import { isReservedSubject } from '#domain/base/subjects.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { isServerSubject } from '#domain/session/access/server-subject.ts';

export const maxReplyWait: DurationMs = 30_000;

export interface SubjectRequestArgs {
  readonly account: AccountId;
  readonly subject: string;
  readonly headers: HeaderLines;
  readonly body: Uint8Array;
  readonly wait: DurationMs;
}

/** How a request that was sent has ended, and how long that took. */
export type RequestEnding = { readonly took: DurationMs } & (
  | { readonly kind: 'reply'; readonly headers: HeaderLines; readonly body: Uint8Array }
  | { readonly kind: 'noResponders' | 'timeout' }
);

export type LiveSubjectRefusal =
  | 'serverSubject'
  | 'replySubject'
  | 'serverHeader'
  | 'systemAccount'
  | 'deliverSubject'
  | 'coversInboxes';

/** What all reply subjects of a connection start with, given one of them. It ends with a dot. */
export const inboxPrefixOf = (inbox: string) => inbox.replace(/[^.]*$/, '');

/**
 * Why a request or a trace may not be sent. A `Nats-` header is an order to the servers, such as a rollup, which only
 * the form for publishing plans and confirms. `inbox`: any reply subject of the connection, whose replies a message
 * under the same prefix could imitate.
 */
export function sendingRefusal(subject: string, headers: HeaderLines, inbox = '_INBOX.'): LiveSubjectRefusal | null {
  if (isServerSubject(subject) || isReservedSubject(subject)) return 'serverSubject';
  if (subject.startsWith('_INBOX.') || subject.startsWith(inboxPrefixOf(inbox))) return 'replySubject';
  return headers.some(([name]) => /^nats-/i.test(name)) ? 'serverHeader' : null;
}

/**
 * The error that a service has put into its reply, or `null`.
 * https://github.com/nats-io/nats-architecture-and-design/blob/main/adr/ADR-32.md
 */
export function serviceErrorOf(headers: HeaderLines): { readonly code: string; readonly text: string } | null {
  const valueOf = (wanted: string) => headers.find(([name]) => name.toLowerCase() === wanted)?.[1];
  const [code, text] = [valueOf('nats-service-error-code'), valueOf('nats-service-error')];
  return code === undefined && text === undefined ? null : { code: code ?? '', text: text ?? '' };
}

/** A reply is seldom of its request's type, and its inbox is random, so Protobuf rules know it by this subject. */
export const replyRuleSubject = (requested: string) => `_REPLY.${requested}`;
