import { expect, it } from 'vitest';
import { accountId, domainName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { StreamSourceConfig } from '#domain/config/stream/source-fields.ts';
import { englishTranslator } from '#testing/messages.ts';
import { siteWarnings } from './site-warnings.ts';

const t = await englishTranslator();
const orders = { account: 'APP', domain: 'edge1', name: 'ORDERS', config: { subjects: ['orders.edge1.>'] } };
const sites = { account: accountId('APP'), domain: domainName('hub'), streams: [orders as unknown as StreamModel] };

function warnings(api: string | null, subjects: string[] = [], filterSubject = '') {
  const source = { name: 'ORDERS', external: api && { api, deliver: '' }, filterSubject, subjectTransforms: [] };
  return siteWarnings(t, { mirror: null, sources: [source as unknown as StreamSourceConfig], subjects }, sites);
}

it.each([null, '$JS.EDGE1.API'])('names the domain of an upstream whose prefix is %s', (api) => {
  expect(warnings(api)).toEqual([
    { path: 'sources.0.name', text: expect.stringMatching(/domain .?edge1.*\$JS\.edge1\.API/) as string },
  ]);
});

it('warns of subjects that arrive directly and through a source', () => {
  expect(warnings('$JS.edge1.API', ['orders.>'])[0]?.text).toMatch(/orders\.edge1\.>.*twice/);
});

it('accepts a right prefix, other subjects, and a domain that it cannot see', () => {
  const right = '$JS.edge1.API';
  expect(
    [
      warnings(right),
      warnings(right, ['logs']),
      warnings(right, ['orders.*.a'], 'orders.*.b'),
      warnings('$JS.far.API'),
    ].flat(),
  ).toEqual([]);
});
