import { expect, it } from 'vitest';
import { consumerName, streamName } from '#domain/base/ids.ts';
import { finish } from '#lib/steps.ts';
import { candidatesFor } from './palette-consumers.ts';

const rows = Array.from({ length: 1000 }, (_, index) => ({
  name: consumerName(`Device-${999 - index}`),
  streamName: streamName(index % 2 === 0 ? 'ODD' : 'EVEN'),
  accountName: 'APP',
}));

it.each([
  ['device-7', 'Device-7', 111 - 24],
  ['even device-7', 'Device-70', 55 - 24],
  ['pause device-71', 'Device-71', 0],
])('narrows many consumers down for "%s"', (query, first, more) => {
  const found = finish(candidatesFor(rows, query));
  expect([found.rows[0]?.name, found.more]).toEqual([first, more]);
});
