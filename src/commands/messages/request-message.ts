import type { AccountQueryError } from '#domain/account/queries.ts';
import { approximate } from '#domain/base/count.ts';
import { streamKey, streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';
import type { Family } from '#wire/decoded.ts';
import { readSingleDirectReply } from '#wire/ops/direct-reply.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { accountClient, nullIf } from '#commands/stream-client.ts';
import { streamFacts } from './stream-facts.ts';

/**
 * The reply to `STREAM.MSG.GET` holds the message in base64, and a server closes a leaf node connection over which more
 * than its `max_payload` arrives. So a message above three quarters of that limit must not be read so in another domain.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/leafnode.go#L3503
 */

/** A body of many megabytes takes a while over a slow connection. A leaf node has long reconnected by then (ms). */
const deadline: DurationMs = 15_000;
/** What that reply holds besides the message (bytes). */
const envelope = 300;

/** How long a stream's settings are taken to be the same (ms). */
const maxAge: DurationMs = 2000;

interface OtherDomains {
  /** The reads that have closed a link. */
  readonly lost: Set<string>;
  readonly facts: Map<StreamKey, { readonly at: LocalMs; readonly answer: Queried<StreamFacts> }>;
}

/** By session. */
const known = new WeakMap<Transport, OtherDomains>();

const tooLargeForLeaf = err({ kind: 'tooLargeForLeaf' } as const);

export interface MessageRequest<Value> {
  readonly body: string;
  readonly family: Family<Value>;
  /** Takes a message that was read by direct get. `null`: only the leader's answer will do. */
  readonly fromReplica: (message: StoredMessage, isOnlyReplica: boolean) => Value | null;
}

/** Asks the leader for one message, unless its reply would close a leaf node connection. `null`: there is none. */
export async function requestMessage<Value>(
  deps: PipelineDeps,
  place: StreamAddress,
  request: MessageRequest<Value>,
): Queried<Value | null> {
  if (!isInOtherDomain(deps, place)) return askLeader(deps, place, request);
  const before = await recentFacts(deps, place);
  if (!before.ok) return before;
  const { lost } = knownTo(deps);
  const stream = keyOf(place);
  const read = JSON.stringify([stream, deps.model()?.streams.get(stream)?.created, request.body]);
  if (lost.has(read)) return tooLargeForLeaf;
  const direct = before.value.allowDirect ? await askDirectly(deps, place, request, before.value) : null;
  const answer = direct ?? (await askLeader(deps, place, request));
  if (answer.ok || answer.error.kind !== 'silent') return answer;
  // No server says why a reply is missing. Its size is the cause if the leader responds to a small request.
  const facts = await streamFacts(deps, place);
  if (!facts.ok || approximate(facts.value.bytes) <= largestSafe(deps, place)) return answer;
  lost.add(read);
  return tooLargeForLeaf;
}

/** Whether one read can close a link. All reads that are on their way are then lost with it, and none is repeated. */
export async function mayCloseLink(deps: PipelineDeps, stream: StreamKey): Promise<boolean> {
  const place = streamPlace(stream);
  if (!isInOtherDomain(deps, place)) return false;
  const facts = await recentFacts(deps, place);
  return !facts.ok || !facts.value.allowDirect;
}

/** A direct get sends the message as it is stored. `null`: ask the leader, whose answer is better and is likely to fit. */
async function askDirectly<Value>(
  deps: PipelineDeps,
  place: StreamAddress,
  { body, fromReplica }: MessageRequest<Value>,
  { replicas }: StreamFacts,
): Promise<Result<Value, AccountQueryError> | null> {
  const subject = [...(deps.apiPrefix(place.account, place.domain) ?? []), 'DIRECT', 'GET', place.name];
  const answer = await deps.senders.ask(place.account, { subject, body }, deadline);
  if (!answer.ok) return answer.error.code === 'timeout' ? err({ kind: 'silent' }) : null;
  const found = readSingleDirectReply(answer.value.headerBlock, answer.value.payload);
  if (found === null) return null;
  const isLarge = found.subject.length + found.headerBlock.length + found.body.length > largestSafe(deps, place);
  if (!isLarge && replicas > 1) return null;
  // A mirror with `mirror_direct` responds too, and may hold only some of the messages.
  const value = found.isFrom(new TextEncoder().encode(place.name)) ? fromReplica(found, replicas === 1) : null;
  if (value !== null) return ok(value);
  return isLarge ? tooLargeForLeaf : null;
}

async function askLeader<Value>(deps: PipelineDeps, place: StreamAddress, { body, family }: MessageRequest<Value>) {
  const tokens = ['STREAM', 'MSG', 'GET', place.name];
  return nullIf(await accountClient(deps, place).request(tokens, body, family, deadline), 'messageNotFound');
}

/** Only another domain is named in the prefix. */
export function isInOtherDomain(deps: PipelineDeps, { account, domain }: StreamAddress): boolean {
  return deps.apiPrefix(account, domain)?.at(-2) === domain;
}

function largestSafe(deps: PipelineDeps, { account }: StreamAddress): number {
  return 0.75 * ((deps.senders.reaching(account).link?.maxPayload ?? 0) - envelope);
}

/** The model may not have the stream's settings yet, so its leader is asked. */
async function recentFacts(deps: PipelineDeps, place: StreamAddress): Queried<StreamFacts> {
  const { facts } = knownTo(deps);
  const now = deps.clock.now();
  for (const [stream, { at }] of facts) if (Math.abs(now - at) > maxAge) facts.delete(stream);
  const recent = facts.get(keyOf(place)) ?? { at: now, answer: streamFacts(deps, place) };
  facts.set(keyOf(place), recent);
  const answer = await recent.answer;
  if (!answer.ok) facts.delete(keyOf(place));
  return answer;
}

function knownTo({ transport }: PipelineDeps): OtherDomains {
  const domains: OtherDomains = known.get(transport) ?? { lost: new Set(), facts: new Map() };
  known.set(transport, domains);
  return domains;
}

const keyOf = ({ domain, account, name }: StreamAddress) => streamKey(domain, account, name);
