import { approximate, type Count, type Limit } from '#domain/base/count.ts';

/** A stream's projected storage for a given message rate and size. */
export interface StorageEstimate {
  /** Bytes per day, per replica. */
  readonly bytesPerDay: number;
  /** Bytes per replica once a limit is reached; `null` if there is no stream-wide limit. */
  readonly settled: number | null;
  /**
   * There is a per-subject limit. Without a stream-wide one, size then grows with the number of subjects instead of
   * until the disk is full.
   */
  readonly isLimitedPerSubject: boolean;
  /** The limit that is reached first. */
  readonly by: 'maxBytes' | 'maxMsgs' | 'maxAge' | null;
  /** Seconds until that limit is reached; `null` without a limit or without messages. */
  readonly fullAfter: number | null;
}

interface StreamLimits {
  readonly maxAge: Count;
  readonly maxBytes: Limit;
  readonly maxMsgs: Limit;
  readonly maxMsgsPerSubject: Limit;
}

/**
 * File store overhead per message, besides subject, headers and body (2.15: 22 bytes of record, 8 of checksum).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/filestore.go#L9693
 */
const recordBytes = 30;

const secondsOfDay = 86_400;

/**
 * `rate`: messages per second; `size`: bytes per message, including subject and headers. Interest and work queue
 * streams remove messages before their limits do.
 */
export function estimateStorage(
  { maxAge, maxBytes, maxMsgs, maxMsgsPerSubject }: StreamLimits,
  { rate, size }: { readonly rate: number; readonly size: number },
): StorageEstimate {
  const each = size + recordBytes;
  const perSecond = rate * each;
  const limits = [
    { by: 'maxBytes', bytes: positive(maxBytes) },
    { by: 'maxMsgs', bytes: times(positive(maxMsgs), each) },
    { by: 'maxAge', bytes: times(positive(maxAge), perSecond / 1e9) },
  ] as const;
  const [first] = limits
    .filter((limit): limit is { by: typeof limit.by; bytes: number } => limit.bytes !== null)
    .sort((a, b) => a.bytes - b.bytes);
  return {
    bytesPerDay: perSecond * secondsOfDay,
    settled: first?.bytes ?? null,
    isLimitedPerSubject: positive(maxMsgsPerSubject) !== null,
    by: first?.by ?? null,
    fullAfter: first === undefined || perSecond === 0 ? null : first.bytes / perSecond,
  };
}

function positive(limit: Limit): number | null {
  return limit === 'unlimited' || limit <= 0 ? null : approximate(limit);
}

const times = (amount: number | null, factor: number) => (amount === null ? null : amount * factor);
