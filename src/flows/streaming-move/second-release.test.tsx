// @vitest-environment jsdom
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { addMessages } from '#app/i18n/start.ts';
import { accountId } from '#domain/base/ids.ts';
import { readConsumerMark, readStreamMark } from '#domain/streaming/move/marks.ts';
import type { MovedDurable } from '#domain/streaming/move/move.ts';
import { queries } from '#state/engine/queries.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import stored from '#testing/second-release/local-storage.json';
import released from '#testing/second-release/streaming-move.json';
import { showMove } from '#testing/streaming-move.tsx';
import { stubWindowSize } from '#testing/window-size.ts';
import { streamingMessages } from '#text/catalogues/streaming-messages.ts';
import { reportJson } from './report-files.ts';
import { StreamingMove } from './streaming-move.tsx';

afterEach(() => {
  cleanup();
  queries.clear();
  localStorage.clear();
});

it('the marks of the second release give the report that it exported', () => {
  const { stream, consumers } = released.channels.done;
  const { clusterId, channel, proof } = readStreamMark(stream.metadata)!;
  const durables = consumers.map(({ metadata }) => readConsumerMark(metadata) as MovedDurable);
  const channels = [{ ...proof!, channel, stream: stream.name, consumers: durables }];
  const exported = reportJson({
    report: { clusterId, account: accountId('APP'), channels, skipped: ['begun'] },
    system: 'old',
    late: new Map([[channel, 0]]),
    exportedAt: released.report.exported_at,
  });
  expect(JSON.parse(exported)).toMatchObject(released.report);
});

it('the choices for a move that the second release remembered are filled in', async () => {
  for (const [key, text] of Object.entries(stored))
    if (key.startsWith('conclave.streaming-move.')) localStorage.setItem(key.replace(/~\w+/, 'c1'), text);
  stubWindowSize();
  await loadEnglishMessages();
  addMessages('en', streamingMessages);
  await showMove(StreamingMove);
  expect((await screen.findByLabelText<HTMLInputElement>('Prefix for stream names')).value).toBe('STAN_');
});
