import { bucketStream } from '#domain/base/bucket-names.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import type { Concern } from '#domain/cluster/diagnosis/concern.ts';
import type { RouteInfo } from './route-info.ts';

const forms: readonly RouteInfo['part'][] = ['edit', 'create', 'publish', 'fetch'];

/** What the page at a route is about. `null` for lists, forms and checklists. */
export function concernOf({ screen, rest, part }: RouteInfo, domain: string): Concern | null {
  if (screen === 'meta' || screen === 'lag') return { kind: screen };
  const [first, second, consumer] = rest;
  if (first === undefined || forms.includes(part)) return null;
  const account = accountId(first);
  if (screen === 'accounts') return { kind: 'account', account };
  if (second === undefined)
    return screen === 'servers' && part === null ? { kind: 'server', server: serverName(first) } : null;
  if (screen === 'kv' || screen === 'objects') {
    const name = bucketStream(screen === 'kv' ? 'keyValue' : 'objects', second);
    return { kind: 'stream', stream: streamKey(domainName(domain), account, name) };
  }
  if (screen !== 'streams') return null;
  const stream = streamKey(domainName(domain), account, streamName(second));
  return consumer === undefined
    ? { kind: 'stream', stream }
    : { kind: 'consumer', consumer: consumerKey(stream, consumerName(consumer)) };
}
