import { expect, it } from 'vitest';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { englishTranslator } from '#text/english.ts';
import { findingHeading, findingLine } from './finding-line.ts';

const t = englishTranslator();
const stream = streamKey(domainName(''), accountId('APP'), streamName('ORDERS'));
const consumer = {
  kind: 'consumer',
  name: 'APP / ORDERS / packing',
  consumer: consumerKey(stream, consumerName('packing')),
};
const findingOf = (code: Finding['code'], values: Finding['values'], count = 1) =>
  ({ code, values, count, subjects: [consumer] }) as unknown as Finding;

it.each<readonly [Finding['code'], Finding['values'], string]>([
  ['consumerBehind', { unprocessed: 1712 }, '1,712 unprocessed'],
  ['consumerBehind', { unprocessed: 0 }, ''],
  ['consumerRedelivering', { unprocessed: 5 }, ''],
  ['ackFloorStuck', { unprocessed: 5 }, ''],
  ['consumerMissed', { lost: 3, unprocessed: 5 }, '≥ 3 lost'],
  ['consumerBehind', { failed: 3 }, '≥ 3 failed'],
  ['streamNoQuorum', { have: 1, of: 3 }, '1 of 3 up'],
  ['consumerBehind', { used: 9, limit: 'max_msgs', max: 10 }, '9 of 10'],
])('the figure of %s with %j is "%s", but not for several subjects', (code, values, figure) => {
  expect([1, 2].map((count) => findingLine(t, findingOf(code, values, count)).figure)).toEqual([figure, '']);
});

it('a heading begins with the own name, and has its figure and its place apart', () => {
  expect(findingHeading(t, findingOf('consumerBehind', { unprocessed: 712 }))).toEqual({
    title: 'packing is falling behind',
    figure: '712 unprocessed',
    place: 'APP / ORDERS',
  });
});
