import type { AccountQueryError } from '#domain/account/queries.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { Publication } from '#domain/publishing/publish.ts';
import { storedSubject } from '#domain/publishing/publish-subject.ts';
import { isRollup, rolledUpSubjects } from '#domain/publishing/rollup.ts';
import { additionOf, canDisplace } from '#domain/publishing/room.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from '#commands/messages/message.ts';
import { readRoom, wouldDisplace } from './room.ts';

/** A stream with the settings that its leader has just reported. */
export interface PublishTarget {
  readonly stream: StreamKey;
  readonly config: StreamConfig;
}

/** With all the headers that are sent. */
type Outgoing = Pick<Publication, 'subject' | 'headers' | 'body'>;

const wouldCancelSchedule: AccountQueryError = { kind: 'notSent', reason: 'wouldCancelSchedule' };

/** Whether a message without a rollup header can cost the stream another one. */
export function canHarm({ config }: PublishTarget): boolean {
  return canDisplace(config) || config.allowMsgSchedules;
}

/**
 * How many of these messages, from the first on, neither displace a needed message nor cancel a schedule. If the first
 * one would, that is the failure.
 */
export async function countHarmless(
  deps: PipelineDeps,
  target: PublishTarget,
  messages: readonly Outgoing[],
  neededFrom?: Count,
): Queried<number> {
  const { stream, config } = target;
  const room = canDisplace(config)
    ? await readRoom(deps, stream, messages.map(additionOf), neededFrom)
    : ok(messages.length);
  if (!room.ok) return room;
  if (room.value === 0) return err(wouldDisplace);
  if (!config.allowMsgSchedules) return room;
  const checked = new Set<string>();
  for (const [index, message] of messages.slice(0, room.value).entries()) {
    if (checked.has(message.subject) || purgesOwnSubject(message)) continue;
    checked.add(message.subject);
    const isPending = await hasSchedule(deps, target, message.subject);
    if (!isPending.ok) return isPending;
    if (isPending.value) return index === 0 ? err(wouldCancelSchedule) : ok(index);
  }
  return room;
}

/** The user has confirmed that as a purge. */
function purgesOwnSubject(message: Outgoing): boolean {
  return isRollup(message.headers) && (rolledUpSubjects(message)?.includes(message.subject) ?? true);
}

/**
 * Any later message on its subject cancels a schedule, so only the last can be one that is pending.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/filestore.go#L5503
 */
async function hasSchedule(deps: PipelineDeps, { stream, config }: PublishTarget, subject: string): Queried<boolean> {
  const last = await getMessage(deps, streamPlace(stream), { last_by_subj: storedSubject(config, subject) });
  if (!last.ok) return last;
  if (last.value === null) return ok(false);
  const { headers } = last.value;
  return ok(headers.kind === 'read' && headers.fields.some(([name]) => name === 'Nats-Schedule'));
}
