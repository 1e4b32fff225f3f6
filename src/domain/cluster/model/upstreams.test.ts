import { describe, expect, it } from 'vitest';
import { streamConfig } from '#testing/builders.ts';
import { link } from '#testing/work-states.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { StreamModel } from './cluster-model.ts';
import { intendedDomain, lacksFlowControl, linksOf, subjectsTakenTwice, takesAll, upstreamOf } from './upstreams.ts';

function stream(name: string, domain: string, account = 'APP', more: Partial<StreamModel> = {}) {
  const place = { domain: domainName(domain), account: accountId(account), name: streamName(name) };
  const key = streamKey(place.domain, place.account, place.name);
  return { ...place, key, mirror: null, sources: [], config: null, ...more } as StreamModel;
}

const [atHub, atEdge] = [stream('UP', 'hub'), stream('UP', 'edge1')];
const model = { streams: new Map([atHub, atEdge].map((one) => [one.key, one])) };
const importing = (...pairs: [string, string][]) =>
  new Map([[accountId('DEST'), pairs.map(([subject, local]) => ({ account: accountId('APP'), subject, local }))]]);

describe('an upstream', () => {
  const [own, other] = [stream('S', 'hub'), stream('S', 'hub', 'DEST')];
  const imported = link({ external: 'FROM.APP.API' });

  it('is found in its own domain, or in the one that its prefix names', () => {
    expect(upstreamOf(model, own, link(), new Map())).toBe(atHub);
    expect(upstreamOf(model, own, link({ external: '$JS.edge1.API' }), new Map())).toBe(atEdge);
    expect(upstreamOf(model, own, link({ external: '$JS.edge2.API' }), new Map())).toBeUndefined();
  });

  it('is found in another account only through an import', () => {
    expect(upstreamOf(model, other, imported, new Map())).toBeUndefined();
    expect(upstreamOf(model, other, imported, importing(['$JS.API.CONSUMER.>', 'FROM.APP.API.CONSUMER.>']))).toBe(
      atHub,
    );
    expect(upstreamOf(model, other, imported, importing(['$JS.edge1.API.>', 'FROM.APP.API.>']))).toBe(atEdge);
    expect(upstreamOf(model, other, imported, importing(['$JS.API.>', 'ELSE.API.>']))).toBeUndefined();
  });

  it('in another account needs the import of flow control too', () => {
    const api: [string, string] = ['$JS.API.>', 'FROM.APP.API.>'];
    expect(lacksFlowControl(other, imported, importing(api))).toBe(true);
    expect(lacksFlowControl(other, imported, importing(api, ['$JS.FC.UP.>', '$JS.FC.UP.>']))).toBe(false);
    expect(lacksFlowControl(other, imported, new Map())).toBe(false);
  });

  it('that is not found may be in a domain that was forgotten or misspelt', () => {
    expect(intendedDomain([atEdge], own, link())).toBe('edge1');
    expect(intendedDomain([atEdge], own, link({ external: '$JS.EDGE1.API' }))).toBe('edge1');
    expect(intendedDomain([atEdge], own, link({ external: '$JS.edge2.API' }))).toBeNull();
    expect(intendedDomain([atEdge, stream('UP', 'edge2')], own, link())).toBeNull();
  });
});

it('a source that is listed twice is one link, with both filters and the worse report', () => {
  const entries = [
    { name: 'UP', filter_subject: 'a.>' },
    { name: 'UP', subject_transforms: [{ src: 'b', dest: 'c' }] },
  ];
  const config = { ...streamConfig({ name: 'S', replicas: 1 }), other: { sources: entries } };
  const sources = [link({ lag: 2, sequence: 9 }), link({ lag: 3, active: null })];
  const [one, another] = linksOf(stream('S', '', 'APP', { config, sources }));
  expect([one, another]).toEqual([
    { ...link({ lag: 5, active: null }), kind: 'source', filters: ['a.>', 'b'], hasStart: false },
    undefined,
  ]);
  expect(takesAll(one!, { ...config, subjects: ['a.x', 'b'] })).toBe(true);
  expect(takesAll(one!, { ...config, subjects: ['a.x', 'c'] })).toBe(false);
});

it('subjects are taken twice as far as the filters let them through', () => {
  expect(subjectsTakenTwice(['orders.>'], [], ['orders.edge1.>', 'logs'])).toEqual(['orders.edge1.>']);
  expect(subjectsTakenTwice(['orders.>'], ['logs'], ['orders.edge1.>', 'logs'])).toEqual([]);
});
