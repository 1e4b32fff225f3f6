import { isRecord } from '#lib/is-record.ts';
import { accountId, domainName, streamKey, streamName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { serverMs, type ServerMs } from '#domain/base/time.ts';

/** What a failover notes in the metadata of the mirror that it promotes, so that any session can tell what happened. */
export interface FailoverMark {
  readonly origin: StreamKey;
  /** The last sequence that both streams share, and the time of its message. */
  readonly sequence: number;
  readonly time: ServerMs;
}

export const failoverPrefix = 'conclave.failover.';

export function metadataOfMark({ origin, sequence, time }: FailoverMark): Readonly<Record<string, string>> {
  const values = Object.entries({ ...streamPlace(origin), sequence, time });
  return Object.fromEntries(values.map(([name, value]) => [failoverPrefix + name, String(value)]));
}

/** `null`: the stream with this metadata was not promoted by a failover. */
export function failoverMarkIn(metadata: unknown): FailoverMark | null {
  if (!isRecord(metadata) || !(`${failoverPrefix}name` in metadata)) return null;
  const valueOf = (name: string) => {
    const value = metadata[failoverPrefix + name];
    return typeof value === 'string' ? value : '';
  };
  return {
    origin: streamKey(domainName(valueOf('domain')), accountId(valueOf('account')), streamName(valueOf('name'))),
    sequence: Number(valueOf('sequence')) || 0,
    time: serverMs(Number(valueOf('time')) || 0),
  };
}
