import { expect, it } from 'vitest';
import { domainName, streamName } from '#domain/base/ids.ts';
import { compareStreams, firstStreams } from './stream-order.ts';

const streams = Array.from({ length: 200 }, (_, index) => ({
  accountName: `ACC${(index * 7) % 12}`,
  name: streamName(`S${(index * 37) % 200}`),
  domain: domainName(''),
}));

it.each([0, 1, 60, 200, 300])('the first %i streams are the start of the sorted list', (count) => {
  expect(firstStreams(streams, count)).toEqual(streams.toSorted(compareStreams).slice(0, count));
});
