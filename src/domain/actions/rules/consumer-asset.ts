import {
  consumerPlace,
  streamPlace,
  type ConsumerKey,
  type ConsumerName,
  type StreamKey,
  type StreamName,
} from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerFacts } from '#domain/config/consumer/info.ts';
import type { PermitContext } from '#domain/actions/commands/action.ts';
import type { PlanBasis } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { configRefusal } from './asset.ts';

/** The parts that identify a consumer. */
export interface ConsumerAddress {
  readonly stream: StreamKey;
  readonly streamName: StreamName;
  readonly name: ConsumerName;
}

export function consumerAddress(key: ConsumerKey): ConsumerAddress {
  const { stream, name } = consumerPlace(key);
  return { stream, streamName: streamPlace(stream).name, name };
}

/** The consumer's state as reported by its leader, or `null`. */
export function factsIn(preflight: PreflightResult | undefined): ConsumerFacts | null {
  return preflight?.kind === 'consumer' || preflight?.kind === 'consumerAgainst' ? preflight.facts : null;
}

/**
 * Uses the report of the consumer's leader, which may differ from the stream's. `more`: other values that must not
 * change.
 */
export function consumerBasis(facts: ConsumerFacts | null, ...more: readonly string[]): PlanBasis {
  return { leader: facts?.leader ?? null, members: [], asked: [facts?.created ?? '', ...more].join('\n') };
}

/** False for a consumer that was recreated under the same name. */
export function isSameConsumer(facts: ConsumerFacts, { asked }: PlanBasis): boolean {
  return asked?.split('\n')[0] === facts.created;
}

/** Why a consumer cannot be changed at all, or `null`. One that could not be read may still be changed. */
export function consumerRefusal(
  model: ClusterModel,
  { stream }: ConsumerAddress,
  facts: ConsumerFacts | null,
  context: PermitContext,
): RefusalReason | null {
  const reason = configRefusal(model, stream, context);
  if (reason !== null) return reason;
  const kind = context.preflight?.kind;
  if (kind === 'consumerGone' || kind === 'streamGone') return 'consumerGone';
  return facts?.internal === true ? 'systemMade' : null;
}
