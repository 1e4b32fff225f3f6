import { expect, it } from 'vitest';
import { englishTranslator } from '#testing/messages.ts';
import { describeQueryFailure } from './failure-text.ts';

const t = await englishTranslator();

it('explains a known error code, then quotes the server', () => {
  expect(describeQueryFailure(t, { kind: 'refused', code: 10109, description: 'sealed' })).toBe(
    'The stream is sealed and accepts no more messages. The server rejected the request: sealed (error 10109)',
  );
});

it('shows any other error code without digit grouping', () => {
  expect(describeQueryFailure(t, { kind: 'refused', code: 10999, description: 'no' })).toBe(
    'The server rejected the request: no (error 10999)',
  );
});
