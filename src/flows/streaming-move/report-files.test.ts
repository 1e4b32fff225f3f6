import { expect, it } from 'vitest';
import { englishTranslator } from '#testing/messages.ts';
import { choices, moved } from '#testing/streaming-move.tsx';
import { reportJson, reportMarkdown, type SavedReport } from './report-files.ts';

function savedWith(name: string): SavedReport {
  const durable = { consumer: 'invoices', durable: name, clientId: 'billing', queue: null };
  const consumers = [{ ...durable, lastSent: 107, pending: 9, pendingRanges: '3, 50, 101-107' }];
  const channels = [moved('orders', { consumers }), moved('empty', { messages: 0, firstSeq: 1, lastSeq: 0 })];
  return {
    report: { clusterId: 'stan', account: choices.account, channels, skipped: [name] },
    ...{ system: 'old', late: new Map([['orders', 2]]), exportedAt: '2026-01-02T04:00:00Z' },
  };
}

it('saves JSON with exact figures, and with null for late messages that are unknown', () => {
  const durable = { consumer: 'invoices', durable: 'bills', client_id: 'billing', queue: null, last_sent: 107 };
  expect(JSON.parse(reportJson(savedWith('bills')))).toEqual({
    ...{ system: 'old', cluster_id: 'stan', account: 'APP', exported_at: '2026-01-02T04:00:00Z', skipped: ['bills'] },
    channels: [
      {
        ...{ channel: 'orders', stream: 'orders', switched_at: '2026-01-02T03:04:05Z', messages: 100 },
        ...{ first_seq: 1, last_seq: 100, channel_sha256: 'ab12', stream_sha256: 'ab12', late_messages: 2 },
        byte_limit_dropped: false,
        consumers: [{ ...durable, pending: 9, pending_sequences: '3, 50, 101-107' }],
      },
      expect.objectContaining({ channel: 'empty', late_messages: null }),
    ],
  });
});

it('saves Markdown with each channel and durable', async () => {
  const lines = reportMarkdown(await englishTranslator(), savedWith('bills')).split('\n');
  expect(lines).toEqual(
    expect.arrayContaining([
      '## `orders`',
      '- Sequences: 1–100',
      '- Published after the switch: 2',
      '- Published after the switch: Unknown',
      '- Consumer: `invoices` · Durable: `bills` · Client `billing` · Last sent: 107 · Unacknowledged: 9 · Unacknowledged sequences: `3, 50, 101-107`',
    ]),
  );
});

it.each([
  ['<b>[a](b)</b>', '`<b>[a](b)</b>`'],
  ['`a``<b>', '``` `a``<b> ```'],
  ['a\n# b', '`a\\u000a# b`'],
])('keeps the name %j text in Markdown', async (name, span) => {
  const text = reportMarkdown(await englishTranslator(), savedWith(name));
  expect(text).toContain(`- Left out: ${span}\n`);
  expect(text).toContain(`Durable: ${span} ·`);
});
