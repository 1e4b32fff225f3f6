import { describe, expect, it } from 'vitest';
import { streamName } from '#domain/base/ids.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { source } from '#testing/asset-config/sources.ts';
import { upstreamSuggestions } from './upstream-suggestions.ts';

const streams = ['ORDERS', 'OWN', 'Audit'].map((name) => ({ name: streamName(name), config: streamConfig({ name }) }));
const external = { api: 'hub.api', deliver: '' };

describe('suggested upstream streams', () => {
  const mirror = streamConfig({ name: 'OWN', mirror: source({ name: '' }) });
  const sources = streamConfig({ name: 'OWN', sources: [source({ name: 'ORDERS' }), source({ name: '', external })] });

  it('are all other streams in the account, sorted', () => {
    expect(upstreamSuggestions('mirror.name', mirror, { streams })).toEqual(['Audit', 'ORDERS']);
    expect(upstreamSuggestions('sources.0.name', sources, { streams })).toEqual(['Audit', 'ORDERS']);
  });

  it('are not offered for an upstream in another account or domain', () => {
    expect(upstreamSuggestions('sources.1.name', sources, { streams })).toEqual([]);
  });

  it('are offered only for the name of a mirror or source', () => {
    for (const path of ['name', 'mirror.filterSubject', 'sources.0.subjectTransforms.0.source', 'sources.7.name'])
      expect(upstreamSuggestions(path, sources, { streams })).toEqual([]);
    expect(upstreamSuggestions('mirror.name', sources, { streams })).toEqual([]);
  });
});
