import {
  accountId,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
  streamPlace,
  type StreamKey,
} from '#domain/base/ids.ts';
import type { MatrixCellRef } from '#widgets/placement/cell-ref.ts';

/** Encodes a cell for the URL: `n1/APP/ORDERS`, followed by the consumer and domain, if any. */
export function encodeCellRef(spot: MatrixCellRef | null): string {
  if (spot === null) return '';
  const { domain, account, name } = streamPlace(spot.stream);
  return joined([spot.server, account, name, spot.consumer ?? '', domain]);
}

/** What {@link encodeCellRef} wrote, or somebody by hand; `null`: no cell. */
export function parseCellRef(text: string): MatrixCellRef | null {
  const [server = '', account = '', name = '', consumer = '', domain = ''] = parted(text);
  if (server === '' || account === '' || name === '') return null;
  return {
    stream: streamKey(domainName(domain), accountId(account), streamName(name)),
    consumer: consumer === '' ? null : consumerName(consumer),
    server: serverName(server),
  };
}

/** Encodes a stream for the URL: `APP/ORDERS`, followed by the domain, if any. */
export function streamText(key: StreamKey | null): string {
  if (key === null) return '';
  const { domain, account, name } = streamPlace(key);
  return joined([account, name, domain]);
}

export function streamOf(text: string): StreamKey | null {
  const [account = '', name = '', domain = ''] = parted(text);
  return account === '' || name === '' ? null : streamKey(domainName(domain), accountId(account), streamName(name));
}

/** Escapes slashes in names and omits empty trailing parts. */
function joined(parts: readonly string[]): string {
  const text = parts.map((part) => part.replace(/[%/]/g, encodeURIComponent)).join('/');
  return text.replace(/\/+$/, '');
}

const parted = (text: string) => text.split('/').map((part) => part.replace(/%2F/gi, '/').replace(/%25/g, '%'));
