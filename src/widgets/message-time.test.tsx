// @vitest-environment jsdom
import { cleanup, render } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { toStaleStream } from '#domain/cluster/model/stale-model.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import { aCluster, at, clockSkew, streamState } from '#testing/builders.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { byMessageTime, MessageTime, type StreamEnd } from './message-time.tsx';

beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: at(0) });
  await loadEnglishMessages();
});
afterEach(cleanup);

/** A stream on a server whose clock is an hour ahead of the browser's. */
function streamWith(state: Partial<StreamState> | null): StreamModel {
  const row = streamIn(modelOf(aCluster().withServers('n1').withStream('S', ['n1']).poll(0), 100), 'S');
  if (!row) throw new Error('no row');
  return { ...row, state: state && { ...streamState(10), ...state } };
}

const ago = (ms: number) => serverMs(at(-ms) + clockSkew);
const fed = streamWith({ firstTime: ago(600_000), lastTime: ago(3_000) });
const unused = streamWith({ messages: 0, lastSeq: 0, firstTime: null, lastTime: null });
const purged = streamWith({ messages: 0, firstTime: ago(0), lastTime: ago(120_000) });
const unknown = streamWith(null);

const shown = (stream: StreamModel, end: StreamEnd) =>
  render(<MessageTime stream={stream} end={end} />).container.textContent.replaceAll(/\s/gu, ' ');

it.each([
  ['is fed', fed, '10 min ago', '3 s ago'],
  ['never had a message', unused, 'none', 'never'],
  ['was purged', purged, 'none', '2 min ago'],
  ['is known only by name', unknown, '—', '—'],
  ['is no longer reported', toStaleStream(fed), '≤ 10 min ago', '≤ 3 s ago'],
  ['had no message when it was last reported', toStaleStream(unused), '—', '—'],
])('the first and last message of a stream that %s', (_, stream, first, last) => {
  expect([shown(stream, 'first'), shown(stream, 'last')]).toEqual([first, last]);
});

it('the longest silence sorts first, whatever the clocks of the servers, and unknown last', () => {
  const punctual = { ...streamWith({ lastTime: serverMs(at(-60_000)) }), clockShift: 0 };
  const sorted = [unknown, fed, punctual, purged, unused].toSorted(byMessageTime('last'));
  expect(sorted).toEqual([unused, purged, punctual, fed, unknown]);
});
