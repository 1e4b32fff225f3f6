import type { AccountId, StreamKey } from '../../base/ids';
import { isSubset } from '../../base/subjects';
import type { DurationMs, LocalMs } from '../../base/time';

/**
 * Servers publish every reply of an account's JetStream API again on this subject, whole. That is its echo.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_api.go#L1192
 */
const echoSubject = '$JS.EVENT.ADVISORY.API';

export function storesEcho(config: { readonly subjects: readonly string[] } | null): boolean {
  return config?.subjects.some((subject) => /^[$*>]/.test(subject) && isSubset(echoSubject, subject)) === true;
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
}
