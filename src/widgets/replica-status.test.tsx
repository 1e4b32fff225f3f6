// @vitest-environment jsdom
import { cleanup, render } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { Presence, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import type { ContactStatus, LogStatus } from '#domain/cluster/raft/replica-status.ts';
import type { StoreStatus } from '#domain/cluster/raft/store-status.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { ContactIndicator, RaftLogIndicator, StreamDataIndicator } from './replica-status.tsx';

const now = new Date(2026, 10, 21, 1, 4, 0).getTime();

beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now });
  await loadEnglishMessages();
});
afterEach(cleanup);

/** Returns the mark and the text, such as `busy: 158 entries behind`. */
function seen(status: ReactNode): string {
  const { container } = render(status);
  const mark = container.querySelector('[data-mark]')?.getAttribute('data-mark');
  const text = `${mark ?? 'no mark'}: ${container.textContent}`;
  cleanup();
  return text;
}

const responding: Presence = { kind: 'answering' };
const unresponsive: Presence = { kind: 'silent', since: localMs(now - 14_000), announced: null };
const contact = (status: ContactStatus, presence: Presence = responding) =>
  seen(<ContactIndicator status={status} presence={presence} />);
const log = (status: LogStatus) => seen(<RaftLogIndicator status={status} />);
const state = {
  messages: 328_917,
  bytes: 1,
  firstSeq: 1,
  firstTime: null,
  lastSeq: 328_917,
  lastTime: null,
  subjects: 1,
  deleted: 0,
  lost: 0,
  consumers: 0,
} as const;
const store = (status: StoreStatus, presence: Presence = responding, own: ReplicaModel['state'] = state) =>
  seen(<StreamDataIndicator replica={{ store: status, presence, state: own }} />);
const asOf = localMs(now - 14_000);

describe('the last-seen indicator', () => {
  it('shows when the leader last saw the replica', () => {
    expect(contact({ kind: 'self' })).toBe('ok: responding');
    expect(contact({ kind: 'fresh', age: 300 })).toBe('ok: seen 0.3 s ago');
    expect(contact({ kind: 'late', age: 4_000 })).toBe('busy: seen 4.0 s ago');
    expect(contact({ kind: 'lost', age: 14_000 })).toBe('warn: not seen for 14 s');
    expect(contact({ kind: 'unknown' })).toBe('unknown: unknown');
  });

  it('shows a server as not responding regardless of when its leader last saw it', () => {
    expect(contact({ kind: 'fresh', age: 300 }, unresponsive)).toBe('unknown: not responding (14 s)');
    expect(contact({ kind: 'self' }, { ...unresponsive, announced: 'shutdown' })).toBe('unknown: shut down 14 s ago');
    expect(contact({ kind: 'fresh', age: 300 }, { kind: 'neverHeard' })).toBe('unknown: no response');
    expect(contact({ kind: 'fresh', age: 300 }, { kind: 'unknown' })).toBe('unknown: unknown');
  });

  it('gives a duration for lame duck mode only where its start is known', () => {
    const self = { kind: 'self' } as const;
    expect(contact(self, { kind: 'answering', leaving: { since: asOf } })).toBe('busy: lame duck mode (14 s)');
    expect(contact(self, { kind: 'answering', leaving: { since: null } })).toBe('busy: responding, offline to peers');
    expect(contact(self, { ...unresponsive, announced: 'lameduck' })).toBe('unknown: lame duck, no response (14 s)');
  });

  it("warns about a server that is not responding, but not when the console's own connection is down", () => {
    const ink = (presence: Presence) => {
      const { container } = render(<ContactIndicator status={{ kind: 'self' }} presence={presence} />);
      return /text-\w+-ink/.exec(container.innerHTML)?.[0];
    };
    expect(ink(unresponsive)).toBe('text-warn-ink');
    expect(ink({ kind: 'neverHeard' })).toBe('text-warn-ink');
    expect(ink({ kind: 'unknown' })).toBe('text-unknown-ink');
  });
});

describe('the Raft log indicator', () => {
  it('counts entries, never messages', () => {
    expect(log({ kind: 'leader' })).toBe('ok: leader');
    expect(log({ kind: 'even' })).toBe('ok: in sync');
    expect(log({ kind: 'behind', entries: 1, lasting: true })).toBe('busy: 1 entry behind');
    expect(log({ kind: 'behind', entries: 1_204, lasting: true })).toBe('busy: 1,204 entries behind');
    expect(log({ kind: 'behind', entries: 18446744073709551615n, lasting: true })).toBe(
      'busy: 18,446,744,073,709,551,615 entries behind',
    );
  });

  it('is unknown for a replica that is not responding, and labels the last known lag as such', () => {
    expect(log({ kind: 'unknown', lastEntries: 1_070 })).toBe('unknown: 1,070 entries behind when last reported');
    expect(log({ kind: 'unknown', lastEntries: 1 })).toBe('unknown: 1 entry behind when last reported');
    expect(log({ kind: 'unknown', lastEntries: null })).toBe('unknown: unknown');
  });
});

describe('the stream data indicator', () => {
  it('counts messages, never entries', () => {
    expect(store({ kind: 'leader' })).toBe('ok: 328,917 messages');
    expect(store({ kind: 'complete' })).toBe('ok: in sync');
    expect(store({ kind: 'behind', messages: 1, catchUp: null })).toBe('busy: 1 message behind');
    expect(store({ kind: 'behind', messages: 1_204, catchUp: null })).toBe('busy: 1,204 messages behind');
  });

  it('shows catch-up progress, and the remaining time if known', () => {
    const catchUp = { share: 0.97, rate: 410, left: 3_000 };
    expect(store({ kind: 'behind', messages: 1_204, catchUp })).toBe('busy: 1,204 messages behind · 97%, 3.0 s left');
    expect(store({ kind: 'behind', messages: 1_204, catchUp: { ...catchUp, left: null } })).toBe(
      'busy: 1,204 messages behind · 97%',
    );
  });

  it('shows a timestamped upper bound, never an exact lag, for a replica that is not responding', () => {
    expect(store({ kind: 'atMost', messages: 16_317, asOf })).toBe(
      'unknown: up to 16,317 messages behind (last reported 01:03:46)',
    );
    expect(store({ kind: 'atMost', messages: 1, asOf })).toBe(
      'unknown: up to 1 message behind (last reported 01:03:46)',
    );
  });

  it('shows the message count of a replica that cannot be compared, and does not call it in sync', () => {
    expect(store({ kind: 'unknown' })).toBe('unknown: 328,917 messages, lag unknown');
    expect(store({ kind: 'unknown' }, unresponsive)).toBe('unknown: 328,917 messages when last reported');
    expect(store({ kind: 'unknown' }, { kind: 'unknown' })).toBe('unknown: 328,917 messages when last reported');
    expect(store({ kind: 'unknown' }, unresponsive, null)).toBe('unknown: unknown');
  });
});

it('unknown values are never shown as zero or in sync', () => {
  const unknown = [
    contact({ kind: 'unknown' }),
    contact({ kind: 'self' }, unresponsive),
    log({ kind: 'unknown', lastEntries: null }),
    store({ kind: 'unknown' }),
    store({ kind: 'unknown' }, unresponsive, null),
    store({ kind: 'atMost', messages: 5, asOf }),
  ];
  for (const text of unknown) {
    expect(text).toMatch(/^unknown: /);
    expect(text).not.toMatch(/: 0|in sync/);
  }
});
