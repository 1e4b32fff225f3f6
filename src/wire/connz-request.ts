import type { AccountId } from '#domain/base/ids.ts';
import { invariant } from '#lib/invariant.ts';
import { body, filter, type ServerFilter } from './requests.ts';

export const maxConnzPage = 1024;

/** CONNZ paging is reliable. `limit` is 1 to 1,024 connections. */
export interface ConnzPage extends ServerFilter {
  readonly offset: number;
  readonly limit: number;
  readonly account?: AccountId;
  readonly state?: 'open' | 'closed' | 'all';
  /** Requires `account`. Closed connections are not filtered by it. */
  readonly subject?: string;
  readonly withSubscriptions?: true;
  /** Largest or latest first; `stop` is for closed connections. Default: by `cid`. */
  readonly sort?: 'pending' | 'stop';
}
/** One connection, or a page of them. */
export type ConnzOptions = ConnzPage | { readonly cid: number };

export function connzBody(options: ConnzOptions): string {
  if ('cid' in options) return body({ auth: true, cid: options.cid });
  invariant(Number.isSafeInteger(options.offset) && options.offset >= 0, 'an offset is not negative');
  invariant(
    Number.isInteger(options.limit) && options.limit > 0 && options.limit <= maxConnzPage,
    'a limit is 1 to 1,024',
  );
  const state = options.state && { open: 0, closed: 1, all: 2 }[options.state];
  return body({
    auth: true,
    offset: options.offset,
    limit: options.limit,
    sort: options.sort,
    acc: options.account,
    filter_subject: options.subject,
    subscriptions_detail: options.withSubscriptions,
    state,
    ...filter(options),
  });
}
