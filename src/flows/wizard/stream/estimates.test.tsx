// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { minute } from '#domain/config/schema/duration.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { Estimates } from './estimates.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

const context = { version: null, streams: [], limits: null, room: null, edited: null };

it.each<[Partial<StreamConfig>, string]>([
  [{}, 'The stream grows until storage is full.'],
  [{ maxMsgsPerSubject: 1 }, 'The stream grows with the number of subjects.'],
  [{ maxAge: 5 * minute }, 'per replica · limited by max_age · reached after 5 min'],
  [{ maxBytes: 2 ** 50 }, '1.00 PiB per replica · limited by max_bytes · reached after more than 10 years'],
])('describes where a stream with %j stops growing', (limits, text) => {
  render(<Estimates config={streamConfig(limits)} context={context} />);
  expect(screen.getByTestId('wizard-estimate').textContent).toContain(text);
});
