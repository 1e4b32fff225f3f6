import { consumerPlace, type ConsumerKey, type DomainName, type ServerName, type StreamKey } from '#domain/base/ids.ts';

/** Something in a cluster that has a page of its own. */
export type ClusterPart =
  | { readonly kind: 'server'; readonly server: ServerName }
  | { readonly kind: 'meta'; readonly domain: DomainName }
  | { readonly kind: 'stream'; readonly stream: StreamKey }
  | { readonly kind: 'consumer'; readonly consumer: ConsumerKey };

/** The stream that a part is, or whose consumer it is. */
export function streamOfPart(part: ClusterPart | null | undefined): StreamKey | null {
  if (part?.kind === 'consumer') return consumerPlace(part.consumer).stream;
  return part?.kind === 'stream' ? part.stream : null;
}
