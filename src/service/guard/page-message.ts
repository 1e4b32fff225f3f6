import * as v from 'valibot';
import { anyStream, byKind, localTime, named, server, shape, text, whole as id } from '#contract/arguments/fields.ts';
import { isDeclared, type TopicName } from '#contract/contract.ts';
import { accountId, domainName, type ConsumerKey } from '#domain/base/ids.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { maxOnScreen } from '#domain/cluster/trends/behind.ts';
import { trendKinds, trendRanges, type TrendQuery } from '#domain/cluster/trends/trend.ts';
import type { Codec } from '#engine/codec.ts';
import type { TopicFilter } from '#engine/protocol.ts';
import type { Period } from '#lib/period.ts';
import { hasAtMostValues } from './value-count.ts';

const period = shape<Period>({ from: localTime, to: localTime });

const consumer = v.custom<ConsumerKey>((key) => v.is(text, key));

const history = shape<HistoryQuery>({
  text: v.exactOptional(text),
  part: v.exactOptional(
    byKind<ClusterPart>({
      server: { server },
      meta: { domain: named(domainName) },
      stream: { stream: anyStream },
      consumer: { consumer },
    }),
  ),
  account: v.exactOptional(named(accountId)),
  period: v.exactOptional(period),
  event: v.exactOptional(text),
});

const filter = shape<TopicFilter>({
  server: v.exactOptional(server),
  stream: v.exactOptional(anyStream),
  consumer: v.exactOptional(text),
  onScreen: v.exactOptional(v.pipe(v.array(consumer), v.maxLength(maxOnScreen))),
  run: v.exactOptional(text),
  trend: v.exactOptional(
    shape<TrendQuery>({ kind: v.picklist(trendKinds), id: text, range: v.union([v.picklist(trendRanges), period]) }),
  ),
  history: v.exactOptional(history),
});

const topic = v.custom<TopicName>((name) => typeof name === 'string' && isDeclared(`watch:${name}`));

const envelope = v.variant('type', [
  v.object({ type: v.literal('req'), id, op: v.string(), args: v.optional(v.unknown()), every: v.optional(id) }),
  v.object({ type: v.literal('abort'), id }),
  v.object({ type: v.literal('watch'), id, topic, filter }),
  v.object({ type: v.literal('unwatch'), id }),
  v.object({ type: v.literal('visible'), on: v.boolean() }),
  v.object({ type: v.literal('credit'), n: id }),
  v.object({ type: v.literal('unreadable'), address: text }),
]);

/** Valid apart from a request's operation and arguments, which are the guard's to check. */
export type PageMessage = v.InferOutput<typeof envelope>;

/** `null`: no page of this build sends this. */
export function readPageMessage(codec: Codec, data: unknown, maxValues: number): PageMessage | null {
  try {
    if (!(data instanceof Uint8Array) || !hasAtMostValues(data, maxValues)) return null;
    return v.parse(envelope, codec.decode(data), { abortEarly: true });
  } catch {
    return null;
  }
}
