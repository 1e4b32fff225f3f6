import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import { isSubset } from '#domain/base/subjects.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { AccountUsage } from './account-usage.ts';
import type { StreamModel } from './cluster-model.ts';

/**
 * Servers publish every reply of an account's JetStream API again on this subject, whole. That is its echo.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_api.go#L1192
 */
const echoSubject = '$JS.EVENT.ADVISORY.API';

export function storesEcho(config: { readonly subjects: readonly string[] } | null): boolean {
  return config?.subjects.some((subject) => /^[$*>]/.test(subject) && isSubset(echoSubject, subject)) === true;
}

/** The advisory's other fields, with a client of an operator-mode account, and the stream's record around it. */
export const envelopeBytes = 700;

/** The rest is left for the applications' messages since the last report, and for what a person asks. */
const fillableShare = 0.9;

function roomWithin(limit: Limit | null, used: Count | null | undefined): number {
  if (limit === null || limit === 'unlimited') return Infinity;
  return fillableShare * approximate(limit) - approximate(used ?? limit);
}

/** The bytes of echo that a stream takes before it removes an older message or refuses a newer one. */
export function roomInStream({ config, state }: StreamModel): number {
  if (config === null || config.sealed) return Infinity;
  // Each of the other subjects has at least one of the messages.
  const onSubject = state && approximate(state.messages) - Math.max(approximate(state.subjects) - 1, 0);
  const messages = Math.min(
    roomWithin(config.maxMessages, state?.messages),
    roomWithin(config.maxMessagesPerSubject, onSubject),
  );
  return Math.min(roomWithin(config.maxBytes, state?.bytes), messages * envelopeBytes);
}

/** The same before its account is full. */
export function roomInAccount({ config, domain }: StreamModel, { jetStream }: AccountUsage): number {
  if (config === null || config.sealed) return Infinity;
  const ownTier = `R${String(config.replicas)}`;
  const quota = jetStream?.quotas.find((one) => one.domain === domain && (one.tier ?? ownTier) === ownTier);
  if (quota === undefined) return Infinity;
  const { limit, used } = config.storage === 'memory' ? quota.memory : quota.storage;
  return roomWithin(limit, used) / config.replicas;
}

/** What a person may allow from the page, without a change of `config.json`. */
export const raisedEchoLimit = { bytesPerMinute: 1024 * 1024, duration: 900_000 satisfies DurationMs } as const;

/** A stream that stores the echo of Conclave's own requests. */
export interface ApiEcho {
  readonly key: StreamKey;
  readonly account: AccountId;
  /** What Conclave's polls may add to it. */
  readonly bytesPerMinute: number;
  /** Set while a person has raised that limit. */
  readonly raisedUntil: LocalMs | null;
  /** The streams and consumers are read less often for it. */
  readonly slowsPolls: boolean;
  /** The stream or its account has no room for more, so nothing polls the account's API. */
  readonly isPaused: boolean;
}
