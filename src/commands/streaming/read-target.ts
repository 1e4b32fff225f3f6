import { requestOwnUser } from '#collect/access/own-user.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { streamKey, streamName } from '#domain/base/ids.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import { serverLimits } from '#domain/config/stream/context.ts';
import { mayPublish } from '#domain/session/access/rights.ts';
import { readConsumerMark, type ConsumerMark } from '#domain/streaming/move/marks.ts';
import type { MoveChoices } from '#domain/streaming/move/move.ts';
import { copiesAmong, type TargetAccount } from '#domain/streaming/move/target.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { targetStreamPage } from '#wire/ops/account.ts';
import { accountLimits, streamConsumers } from '#commands/account/account.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { accountClient } from '#commands/stream-client.ts';

type MarksByName = ReadonlyMap<string, ConsumerMark | null>;

const partialList: AccountQueryError = { kind: 'silent' };

/** `probedAckPending`: the servers' `max_ack_pending`, in case they do not report it. */
export async function readTarget(
  deps: PipelineDeps,
  choices: MoveChoices,
  clusterId: string,
  probedAckPending: number,
): Queried<TargetAccount> {
  const { account, domain } = choices;
  const transport = ownConnection(deps, account);
  if (!transport.ok) return transport;
  const [streams, limits, own] = await Promise.all([
    accountClient(deps, choices).list(['STREAM', 'LIST'], targetStreamPage),
    accountLimits(deps, choices),
    requestOwnUser(transport.value, deps.signal),
  ]);
  if (!streams.ok) return streams;
  if (!streams.value.complete) return err(partialList);
  if (!limits.ok) return limits;
  // Actions go by the permissions at the sign-in, and servers by those of now.
  const permissions = own.ok ? own.value.user.permissions : null;
  const isPermitted = (text: string) => {
    const subject = text.split('.');
    return (
      mayPublish(permissions, subject) && deps.senders.refusal({ over: account, subject, body: '' }) !== 'notPermitted'
    );
  };
  const model = deps.model();
  const consumers = new Map<string, MarksByName>();
  const holders = new Map<string, readonly string[]>();
  for (const { stream, mark } of copiesAmong(streams.value.items, clusterId).values()) {
    const replicas = model?.streams.get(streamKey(domain, account, stream.name))?.replicas;
    if (replicas !== undefined)
      holders.set(
        stream.name,
        replicas.flatMap(({ server }) => server ?? []),
      );
    if (mark.proof !== null || stream.consumers === 0) continue;
    const marks = await consumerMarks(deps, choices, stream.name);
    if (!marks.ok) return marks;
    consumers.set(stream.name, marks.value);
  }
  const room = roomOf(deps, choices);
  return ok({
    streams: streams.value.items,
    consumers,
    holders,
    limits: limits.value,
    serverLimits: serverLimits(room) ?? { maxAckPending: probedAckPending, maxConsumers: 0 },
    room,
    apiPrefix: deps.apiPrefix(account, domain)?.join('.') ?? '',
    mayPublish: isPermitted,
  });
}

export function roomOf(deps: PipelineDeps, { domain }: MoveChoices): TargetAccount['room'] {
  return { fit: placementContext([...(deps.model()?.servers.values() ?? [])]), domain, cluster: null };
}

/** Of the stream's consumers, by name. `null`: no move has made it for a durable. */
export async function consumerMarks(
  deps: PipelineDeps,
  { account, domain }: MoveChoices,
  stream: string,
): Queried<MarksByName> {
  const key = streamKey(domain, account, streamName(stream));
  const listed = await streamConsumers(deps, { stream: key }, deps.signal);
  if (!listed.ok) return listed;
  if (!listed.value.complete) return err(partialList);
  const marks = listed.value.consumers.map(({ name, config }) => [name, readConsumerMark(config.metadata)] as const);
  return ok(new Map(marks.sort(([a], [b]) => (a < b ? -1 : 1))));
}
