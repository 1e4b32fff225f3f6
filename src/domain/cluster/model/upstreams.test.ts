import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '../../base/ids';
import type { SourceFacts } from '../../replies/jsz';
import type { StreamModel } from './cluster-model';
import { upstreamLinksOf } from './upstreams';

const fact = (name: string, more: Partial<SourceFacts> = {}): SourceFacts => ({
  name,
  lag: 0,
  active: 500,
  error: null,
  ...more,
});

function stream(name: string, more: Partial<StreamModel> = {}, account = 'APP'): StreamModel {
  const place = { domain: domainName(''), account: accountId(account), name: streamName(name) };
  return {
    ...place,
    key: streamKey(place.domain, place.account, place.name),
    group: { leadership: { kind: 'led' } },
    mirror: null,
    sources: [],
    ...more,
  } as StreamModel;
}

describe('mirrors and sources', () => {
  it('are listed from both ends, with the status each reports', () => {
    const orders = stream('ORDERS', { sources: [fact('EU', { lag: 7 }), fact('US')] });
    const mirror = stream('MIRROR', { mirror: fact('ORDERS', { error: 'no such stream' }) });
    const all = stream('ALL', { sources: [fact('ORDERS', { active: null }), fact('EU')] });
    const { into, outOf } = upstreamLinksOf(orders, [orders, mirror, all, stream('EU')]);
    expect(into).toMatchObject([
      { kind: 'source', name: 'EU', stream: stream('EU').key, lag: 7, state: 'behind' },
      { kind: 'source', name: 'US', stream: null, state: 'even' },
    ]);
    expect(outOf).toMatchObject([
      { kind: 'mirror', name: 'MIRROR', stream: mirror.key, state: 'failing' },
      { kind: 'source', name: 'ALL', state: 'silent' },
    ]);
  });

  it('in another account or domain are not mistaken for a local stream of the same name', () => {
    const replica = stream('COPY', { mirror: fact('ORDERS', { external: '$JS.hub.API' }) });
    const orders = stream('ORDERS');
    expect(upstreamLinksOf(replica, [replica, orders]).into).toMatchObject([{ stream: null, external: '$JS.hub.API' }]);
    expect(
      upstreamLinksOf(orders, [replica, orders, stream('MIRROR', { mirror: fact('ORDERS') }, 'OTHER')]).outOf,
    ).toEqual([]);
  });

  it.each([{ active: null }, { active: 10_001 }, { error: 'stream not found' }])(
    'have an unknown lag, not 0, with %j',
    (lost) => {
      expect(upstreamLinksOf(stream('B', { mirror: fact('A', lost) }), []).into[0]?.lag).toBeNull();
      expect(upstreamLinksOf(stream('B', { mirror: fact('A') }), []).into[0]?.lag).toBe(0);
    },
  );

  it('are not responding after ten seconds, and unknown while the receiving stream has no leader', () => {
    const behind = fact('A', { lag: 1, active: 10_001 });
    expect(upstreamLinksOf(stream('B', { sources: [behind] }), []).into[0]?.state).toBe('silent');
    const leaderless = { group: { leadership: { kind: 'electing' } } } as Partial<StreamModel>;
    expect(upstreamLinksOf(stream('B', { sources: [behind], ...leaderless }), []).into[0]?.state).toBe('unknown');
  });
});
