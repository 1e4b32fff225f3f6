import type { ConsumerKey, DomainName, ServerName, StreamKey } from '../../base/ids';

/** Something in a cluster that has a page of its own. */
export type ClusterPart =
  | { readonly kind: 'server'; readonly server: ServerName }
  | { readonly kind: 'meta'; readonly domain: DomainName }
  | { readonly kind: 'stream'; readonly stream: StreamKey }
  | { readonly kind: 'consumer'; readonly consumer: ConsumerKey };
