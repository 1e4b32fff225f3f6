// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { aCluster } from '#testing/builders.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { streamConfig } from '#wire/stream.ts';
import { ConfigPanel } from './config-panel.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

function show(config: ReportedStreamConfig) {
  const row = streamIn(modelOf(aCluster().withServers('n1').withStream('S', ['n1']).poll(0), 100), 'S');
  if (!row) throw new Error('no row');
  render(<ConfigPanel stream={{ ...row, config }} />);
}

/** The rows under a heading, each as `label: value`. */
function section(name: string): readonly string[] {
  const labels = screen.queryByRole('heading', { name })?.parentElement?.querySelectorAll('dt') ?? [];
  return [...labels].map((label) =>
    `${label.textContent}: ${label.nextElementSibling?.textContent ?? ''}`.replaceAll(/\s/gu, ' '),
  );
}

const least = { name: 'S', num_replicas: 1 };

it('lists every limit, those that are set first, and does not round a duration', () => {
  const limits = {
    max_msgs_per_subject: 5,
    max_age: 90e9,
    max_msg_size: 1024,
    consumer_limits: { max_ack_pending: 7 },
  };
  show(streamConfig({ ...least, ...limits }));
  expect(section('Limits')).toEqual([
    ...['Messages per subject: 5', 'Age: 1m30s', 'Message size: 1.00 KiB', 'Consumer outstanding acks: 7'],
    ...['Messages', 'Bytes', 'Consumers', 'Consumer inactivity'].map((label) => `${label}: unlimited`),
  ]);
  expect(section('Other settings')).toEqual([]);
});

it('separates what was changed from the defaults, and shows what it does not know', () => {
  show(
    streamConfig({
      ...least,
      retention: 'forever',
      compression: 'none',
      allow_direct: true,
      deny_purge: false,
      duplicate_window: 120e9,
      subject_delete_marker_ttl: 30e9,
      placement: { tags: ['ssd'], preferred: 'n1' },
      sources: [{ name: 'A' }, { name: 'B', opt_start_seq: 7 }],
      metadata: { Team: '<b>', '_nats.ver': '2.15.1' },
      from_the_future: 0,
    }),
  );
  expect(section('Other settings')).toEqual([
    'retention: "forever"',
    'allow_direct: true',
    'subject_delete_marker_ttl: 30 s',
    'placement.preferred: "n1"',
    'sources[1]: { "name": "B", "opt_start_seq": 7 }',
    'metadata.Team: "<b>"',
    'from_the_future: 0',
  ]);
  expect(section('Defaults')).toEqual([
    'compression: "none"',
    'deny_purge: false',
    'duplicate_window: 2 min',
    'metadata._nats.ver: "2.15.1"',
  ]);
});
