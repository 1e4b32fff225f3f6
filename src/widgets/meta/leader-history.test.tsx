// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import type { LeaderSpan } from '#domain/cluster/meta/leader-history.ts';
import { at, peerOf } from '#testing/builders.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { MetaLeaderHistory } from './leader-history.tsx';
import { MetaTimeline } from './timeline.tsx';

beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: at(100_000) });
  await loadEnglishMessages();
});
afterEach(cleanup);

const led = (
  leader: string,
  from: number,
  to: number | null,
  begin: 'before' | 'elected' | 'seen' = 'elected',
): LeaderSpan => ({
  kind: 'reign',
  leader: { server: serverName(leader), peer: peerOf(leader) },
  from: at(from),
  to: to === null ? null : at(to),
  begin,
});
const line: readonly LeaderSpan[] = [
  led('n1', 0, 20_000, 'before'),
  { kind: 'gap', from: at(20_000), to: at(24_400), why: 'electing' },
  led('n2', 24_400, 60_000),
  { kind: 'unseen', from: at(60_000), to: at(65_000) },
  led('n3', 65_000, null, 'seen'),
];

describe('the leader history list', () => {
  const rows = () => screen.getAllByTestId('leadership').map(({ textContent }) => textContent.replace(/^[\d:]+/, ''));

  it('shows the leader, how its term began and its duration, newest first', () => {
    render(<MetaLeaderHistory spans={line} maxRows={10} />);
    expect(rows()).toEqual([
      'n3 was observed as leader35 s',
      'not monitored: leader unknown5.0 s',
      'n2 was elected36 s',
      'no leader: election4.4 s',
      'n1 was leader when monitoring started20 s',
    ]);
  });

  it("shows a leader's peer ID until its name is reported", () => {
    render(
      <MetaLeaderHistory
        spans={[{ ...led('n9', 0, null), leader: { server: null, peer: peerOf('n9') } } as LeaderSpan]}
        maxRows={5}
      />,
    );
    expect(rows()).toEqual([`peer ${peerOf('n9')} was elected2 min`]);
  });

  it('respects its row limit and shows an empty state', () => {
    render(<MetaLeaderHistory spans={line} maxRows={2} />);
    expect(rows()).toHaveLength(2);
    cleanup();
    render(<MetaLeaderHistory spans={[]} maxRows={2} />);
    expect(screen.getByText('No history yet.')).toBeDefined();
  });
});

describe('the leader history timeline', () => {
  const bars = () => [...screen.getByTestId('meta-timeline').querySelectorAll<HTMLElement>('[style]')];

  it('is to scale, from the start of monitoring until now', () => {
    render(<MetaTimeline spans={line} />);
    expect(bars().map(({ style }) => [style.left, style.width].map((text) => Math.round(parseFloat(text))))).toEqual([
      [0, 20],
      [20, 4],
      [24, 36],
      [60, 5],
      [65, 35],
    ]);
  });

  it('shows names and labels where they fit', () => {
    render(<MetaTimeline spans={line} />);
    expect(bars().map(({ textContent }) => textContent)).toEqual(['n1', '', 'n2', '', 'n3']);
    cleanup();
    render(<MetaTimeline spans={[line[0]!, { kind: 'gap', from: at(20_000), to: null, why: 'noQuorum' }]} />);
    expect(bars().map(({ textContent }) => textContent)).toEqual(['n1', 'no leader']);
  });

  it('renders nothing without data', () => {
    const { container } = render(<MetaTimeline spans={[]} />);
    expect(container.textContent).toBe('');
  });
});
