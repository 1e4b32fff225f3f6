import { expect, it } from 'vitest';
import { doubtfulServers, type LinkList } from './trace-versions.ts';

const server = (name: string, version = '2.11.0') => ({ id: `id of ${name}`, name, version });
const [a, b] = [server('a'), server('b')];

/** Routes, gateways and leaf nodes of these servers. The first has `ends` in the list with this index. */
function listsOf(servers: readonly LinkList['server'][], index = 0, ends: LinkList['ends'] = []) {
  return [0, 1, 2].map((at) => servers.map((one) => ({ server: one, ends: at === index && one === a ? ends : [] })));
}

it('finds nothing if every linked server has reported a version with traces', () => {
  expect(doubtfulServers(a, listsOf([a, b], 0, [b]))).toEqual([]);
  expect(doubtfulServers(a, listsOf([a, b], 2, [{ name: 'b' }]))).toEqual([]);
});

it.each(['2.10.29', '2.11.0-RC.1', 'custom'])('names a server of version %s', (version) => {
  expect(doubtfulServers(a, listsOf([a, server('b', version)]))).toEqual([{ name: 'b', version }]);
});

it.each([
  [0, { id: 'another id', name: 'a' }, 'a'],
  [1, { id: null, name: 'far' }, 'far'],
  [2, { name: 'edge' }, 'edge'],
  [2, { name: null }, ''],
])('names the silent end of a link in list %i: %j', (index, end, name) => {
  expect(doubtfulServers(a, listsOf([a], index, [end]))).toEqual([{ name, version: null }]);
});

it('doubts a server whose links are not all known, also the one that gets the message', () => {
  expect(doubtfulServers(a, [...listsOf([a, b]).slice(1), [{ server: a, ends: [] }]])).toEqual([
    { name: 'b', version: null },
  ]);
  expect(doubtfulServers(a, listsOf([]))).toEqual([{ name: 'a', version: null }]);
});
