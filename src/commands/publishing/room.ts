import type { AccountQueryError } from '#domain/account/queries.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { canDisplace, roomFor, type AddedMessage, type StreamFill, type SubjectFill } from '#domain/publishing/room.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { streamInfoReply } from '#wire/ops/stream-info.ts';
import { readMatching } from '#commands/asset-preflight.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { leaderReadMessages, scanLeader } from '#commands/messages/scan-forward.ts';
import { listConsumerStates } from '#commands/stored-messages.ts';
import { streamClient } from '#commands/stream-client.ts';

export const wouldDisplace: AccountQueryError = { kind: 'notSent', reason: 'wouldDisplace' };

/** Each takes two requests. */
const maxCountedSubjects = 32;

/**
 * Asks the leaders how many of these messages, from the first on, displace nothing that a consumer needs. Earlier
 * messages must have been acknowledged. If only some fit, publish those and ask again: none means `wouldDisplace`.
 */
export async function readRoom(
  deps: PipelineDeps,
  stream: StreamKey,
  additions: readonly AddedMessage[],
  neededFrom?: Count,
): Queried<number> {
  const place = streamPlace(stream);
  const info = await streamClient(deps, place).info(streamInfoReply);
  if (!info.ok) return info;
  const { stored } = info.value;
  const { config } = readStreamConfig(info.value.config);
  if (!canDisplace(config)) return ok(additions.length);
  // Far from its limits, a stream has room whatever its consumers need.
  const whateverIsNeeded = roomFor({ config, stored, consumers: [], neededFrom }, additions);
  if (whateverIsNeeded === additions.length) return ok(whateverIsNeeded);
  const consumers = await listConsumerStates(deps, place);
  if (!consumers.ok) return consumers;
  let fill: StreamFill = { config, stored, consumers: consumers.value, neededFrom };
  if (roomFor(fill, additions) === 0 && config.maxBytes !== 'unlimited') {
    const oldest = await readOldest(deps, place, stored, additions);
    if (!oldest.ok) return oldest;
    fill = { ...fill, oldest: oldest.value };
  }
  const room = roomFor(fill, additions);
  if (room > 0 || config.maxMsgsPerSubject === 'unlimited') return ok(room);
  const subjects = new Map<string, SubjectFill>();
  for (const subject of new Set(additions.slice(0, maxCountedSubjects).map((one) => one.subject))) {
    const read = await readMatching(deps, place, subject);
    if (!read.ok) return read;
    subjects.set(subject, { messages: read.value.matching ?? Infinity, firstSeq: read.value.firstMatching });
  }
  return ok(roomFor({ ...fill, subjects }, additions));
}

/** The messages that would make room for the first few additions. */
async function readOldest(
  deps: PipelineDeps,
  place: StreamAddress,
  { firstSeq, lastSeq }: StreamFill['stored'],
  additions: readonly AddedMessage[],
): Queried<NonNullable<StreamFill['oldest']>> {
  const wanted = additions.slice(0, 8).reduce((sum, { subject, bytes }) => sum + subject.length + bytes, 1000);
  const request = { from: firstSeq, upTo: lastSeq, filter: '', maxMessages: leaderReadMessages, maxBytes: wanted };
  const scan = await scanLeader(deps, place, request, new AbortController().signal);
  if (!scan.ok) return scan;
  const sizes = scan.value.messages.map(({ seq, subject, headerBlock, body }) => ({
    seq,
    bytes: subject.length + headerBlock.length + body.length,
  }));
  return ok(sizes);
}
