import { describe, expect, it } from 'vitest';
import type { MessageListItem } from '#domain/messages/reading/messages.ts';
import { serverMs } from '#domain/base/time.ts';
import { toMessageRows } from './message-rows.ts';
import { positionOf } from './position.ts';

const now = Date.UTC(2026, 10, 21, 12);

describe('a typed position', () => {
  it('can be a sequence of any size', () => {
    expect(positionOf(' 4711 ', now)).toEqual({ kind: 'sequence', seq: 4711 });
    expect(positionOf('1,000,000', now)).toEqual({ kind: 'sequence', seq: 1_000_000 });
    expect(positionOf('18446744073709551615', now)).toEqual({ kind: 'sequence', seq: 18446744073709551615n });
  });

  it('can be a relative time, or a date and time', () => {
    expect(positionOf('15m', now)).toEqual({ kind: 'time', time: now - 900_000, isAge: true });
    expect(positionOf('2 h ago', now)).toEqual({ kind: 'time', time: now - 7_200_000, isAge: true });
    expect(positionOf('2026-11-21T01:03:00Z', now)).toEqual({ kind: 'time', time: Date.UTC(2026, 10, 21, 1, 3) });
    expect(positionOf('2026-11-21 01:03', now)).toEqual({ kind: 'time', time: Date.parse('2026-11-21T01:03') });
  });

  it.each([
    ['2026-11-21', '00:00:00.000', '23:59:59.999'],
    ['2026-11-21 01:03', '01:03:00.000', '01:03:59.999'],
    ['2026-11-21 01:03:04', '01:03:04.000', '01:03:04.999'],
    ['2026-11-21T01:03:04.123456789+09:00', '01:03:04.123+09:00', '01:03:04.123+09:00'],
  ])('%s spans from %s to %s', (text, ...ends) => {
    expect([positionOf(text, now, 'first'), positionOf(text, now, 'last')]).toEqual(
      ends.map((clock) => ({ kind: 'time', time: Date.parse(`2026-11-21T${clock}`) })),
    );
  });

  it('is invalid otherwise', () => {
    for (const text of [
      '',
      'yesterday',
      '-1',
      '1.5',
      '12x',
      '2026-99-99',
      '2026-02-31',
      '2026-11-21 25:00',
      '123456789012345678901',
    ])
      expect(positionOf(text, now)).toBeNull();
  });
});

describe('the rows of a message list', () => {
  const head = (seq: number): MessageListItem => ({
    seq,
    subject: 'a',
    time: serverMs(0),
    size: 0,
    preview: { kind: 'empty' },
  });

  it('show the deleted range between two messages, in either order', () => {
    const upwards = toMessageRows([head(1), head(2), head(6)], 'oldest', true);
    expect(upwards.map(({ kind }) => kind)).toEqual(['message', 'message', 'deleted', 'message']);
    expect(upwards[2]).toMatchObject({ from: 3, to: 5 });
    expect(toMessageRows([head(6), head(2)], 'newest', true)[1]).toMatchObject({ kind: 'deleted', from: 3, to: 5 });
  });

  it('do not show filtered-out messages as deleted', () => {
    expect(toMessageRows([head(1), head(6)], 'oldest', false)).toHaveLength(2);
  });
});
