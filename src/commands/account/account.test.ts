import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { replyOf } from '#testing/command-session.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { accountStreams, streamConsumers } from './account.ts';

const place = { account: accountId('APP'), domain: domainName('') };
const never = new AbortController().signal;
const pageSize = 256;

/**
 * How a list reports an asset: in full; with its configuration and its name in `missing` (all its servers are down); by
 * name only (its leader is not responding); or by name twice, with a reason (it needs a newer server).
 */
type Report = 'whole' | 'stopped' | 'silent' | 'unsupported';

/** Builds a list the way the meta leader does (`jsClusteredStreamListRequest`, 2.15.3) and counts the pages read. */
function world(count: number, reportOf: (index: number) => Report) {
  const asked = { pages: 0 };
  const names = Array.from({ length: count }, (_, index) => ({ name: `S${index + 1000}`, told: reportOf(index) }));
  const ask = (_account: unknown, { subject, body }: { subject: readonly string[]; body: string }) => {
    asked.pages += 1;
    const { offset } = JSON.parse(body) as { readonly offset: number };
    const page = names.slice(offset, offset + pageSize);
    const named = (...kinds: readonly Report[]) =>
      page.filter(({ told: reported }) => kinds.includes(reported)).map(({ name }) => name);
    const rows = named('whole', 'stopped').map((name) => ({ name, config: { name } }));
    return Promise.resolve(
      replyOf({
        ...{ total: page.length === 0 ? 0 : count, offset, limit: pageSize },
        ...{ [subject.includes('STREAM') ? 'streams' : 'consumers']: rows },
        missing: named('stopped', 'silent', 'unsupported'),
        offline: Object.fromEntries(named('unsupported').map((name) => [name, 'needs another level'])),
      }),
    );
  };
  const deps = { apiPrefix: () => ['$JS', 'API'], senders: { ask } } as unknown as PipelineDeps;
  return { asked, deps };
}

describe("the list of an account's assets", () => {
  it('is complete while servers are down, when their streams are both listed and reported as missing', async () => {
    const { asked, deps } = world(421, (index) => (index % 3 === 0 ? 'stopped' : 'whole'));
    const read = await accountStreams(deps, place, never);
    if (!read.ok) throw new Error(read.error.kind);
    expect(new Set(read.value.streams.map(({ name }) => name)).size).toBe(421);
    expect(read.value).toMatchObject({ total: 421, complete: true });
    expect(asked.pages).toBe(2);
  });

  it('contains every reported stream, and is incomplete if one is reported by name only', async () => {
    const { deps } = world(600, (index) => (['whole', 'silent', 'unsupported'] as const)[index % 3] ?? 'whole');
    const read = await accountStreams(deps, place, never);
    if (!read.ok) throw new Error(read.error.kind);
    expect(read.value.streams).toHaveLength(200);
    expect(read.value).toMatchObject({ total: 600, complete: false });
  });

  it('works the same for consumers', async () => {
    const { deps } = world(300, (index) => (index < 256 ? 'stopped' : 'whole'));
    const stream = streamKey(place.domain, place.account, streamName('S'));
    const read = await streamConsumers(deps, { stream }, never);
    if (!read.ok) throw new Error(read.error.kind);
    expect(read.value.consumers).toHaveLength(300);
    expect(read.value.complete).toBe(true);
  });

  it('is complete when empty', async () => {
    const { deps } = world(0, () => 'whole');
    expect(await accountStreams(deps, place, never)).toEqual({
      ok: true,
      value: { streams: [], total: 0, complete: true },
    });
  });
});
