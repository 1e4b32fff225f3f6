import { expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Handover } from '#domain/handovers/handover.ts';
import { isConversionCopy } from './use-handovers.ts';

const key = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const leg = { from: { cluster: null, stream: key('S') }, to: { cluster: null, stream: key('COPY') } };

it.each([
  ['convert', 'running', 'COPY', true],
  ['convert', 'running', 'OTHER', false],
  ['convert', 'abandoned', 'COPY', false],
  ['failOver', 'stopped', 'COPY', false],
])('with a handover %s that is %s, %s is a temporary copy: %s', (kind, state, name, expected) => {
  expect(isConversionCopy([{ kind, state, legs: [leg] } as unknown as Handover], key(name))).toBe(expected);
});
