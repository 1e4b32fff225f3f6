import { isRecord } from '#lib/is-record.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import { accountId, domainName, streamKey, streamName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';

/** The stream that has taken over. `cluster`: the service's label of another cluster. */
export interface Successor {
  readonly cluster: string | null;
  readonly stream: StreamKey;
}

/** Labels the closed stream that a conversion leaves behind. Its value is the name of the stream that has taken over. */
export const replacedByKey = 'conclave.replaced-by';

export function metadataOfSuccessor({ cluster, stream }: Successor): Readonly<Record<string, string>> {
  const { name, ...place } = streamPlace(stream);
  const values = Object.entries({ ...place, cluster: cluster ?? '' });
  return {
    [replacedByKey]: name,
    ...Object.fromEntries(values.map(([part, value]) => [`${replacedByKey}.${part}`, value])),
  };
}

/** `null`: the stream is not the previous copy of a converted stream, or a person has opened it again. */
export function replacedBy({ subjects, other }: ReportedStreamConfig): string | null {
  const name = isRecord(other['metadata']) ? other['metadata'][replacedByKey] : undefined;
  return typeof name === 'string' && isClosed(subjects) ? name : null;
}

/** Also `null` if the label names no place and the stream's own name, which leaves the successor unknown. */
export function successorOf(key: StreamKey, config: ReportedStreamConfig): Successor | null {
  const [name, own, { metadata }] = [replacedBy(config), streamPlace(key), config.other];
  if (name === null || !isRecord(metadata)) return null;
  const partOf = (part: string, otherwise: string) => {
    const value = metadata[`${replacedByKey}.${part}`];
    return typeof value === 'string' ? value : otherwise;
  };
  const stream = streamKey(
    domainName(partOf('domain', own.domain)),
    accountId(partOf('account', own.account)),
    streamName(name),
  );
  const cluster = partOf('cluster', '') || null;
  return cluster === null && stream === key ? null : { cluster, stream };
}
