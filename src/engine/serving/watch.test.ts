import { describe, expect, it } from 'vitest';
import { TopicWatch } from './watch.ts';

const row = (value: number) => ({ value });

describe('a watch', () => {
  it('reports an empty topic once', () => {
    const watch = new TopicWatch(1, 'streams', {});
    watch.update(new Map());
    expect(watch.next()).toMatchObject({
      watch: 1,
      topic: 'streams',
      seq: 1,
      count: 0,
      rows: [],
      gone: [],
      last: true,
    });
    watch.update(new Map());
    expect(watch.next()).toBeNull();
  });

  it('detects changed rows by identity and sends them under the same handle', () => {
    const watch = new TopicWatch(1, 'streams', {});
    const a = row(1);
    watch.update(
      new Map([
        ['a', a],
        ['b', row(2)],
      ]),
    );
    expect(watch.next()?.rows.map(({ handle }) => handle)).toEqual([0, 1]);
    const b = row(3);
    watch.update(
      new Map([
        ['a', a],
        ['b', b],
      ]),
    );
    expect(watch.next()).toMatchObject({ seq: 2, rows: [{ handle: 1, row: b }], gone: [] });
  });

  it('completes a change although the rows change faster than they are sent, then sends the latest', () => {
    const watch = new TopicWatch(1, 'streams', {});
    const rowsOf = (value: number) => new Map(Array.from({ length: 600 }, (_, key) => [String(key), row(value)]));
    const first = [1, 2, 3].map((value) => {
      watch.update(rowsOf(value));
      return watch.next()!;
    });
    expect(first.map(({ last }) => last)).toEqual([false, false, true]);
    const later = [];
    while (watch.dirty) later.push(watch.next()!);
    const sent = [first, later].map((patches) => patches.flatMap(({ rows }) => rows.map((one) => one.row)));
    expect(sent).toEqual([[...rowsOf(1).values()], [...rowsOf(3).values()]]);
  });

  it('reports removed rows and gives a new handle to a row that returns', () => {
    const watch = new TopicWatch(1, 'streams', {});
    watch.update(new Map([['a', row(1)]]));
    watch.next();
    watch.update(new Map());
    expect(watch.next()).toMatchObject({ gone: [0], rows: [], count: 0 });
    watch.update(new Map([['a', row(1)]]));
    expect(watch.next()).toMatchObject({ gone: [], rows: [{ handle: 1 }] });
  });

  it('splits a large change into batches and marks the last one', () => {
    const watch = new TopicWatch(1, 'streams', {});
    watch.update(new Map(Array.from({ length: 600 }, (_, i) => [String(i), row(i)])));
    const patches = [watch.next(), watch.next(), watch.next()];
    expect(patches.map((patch) => [patch?.seq, patch?.count, patch?.rows.length, patch?.last])).toEqual([
      [1, 600, 250, false],
      [2, 600, 250, false],
      [3, 600, 100, true],
    ]);
    expect(watch.dirty).toBe(false);
  });

  it('sends what changed or went while batches were queued as a change of its own', () => {
    const watch = new TopicWatch(1, 'streams', {});
    const rows = new Map(Array.from({ length: 350 }, (_, i) => [String(i), row(i)]));
    watch.update(rows);
    watch.next();
    const late = row(-1);
    const gone = new Map(rows).set('349', late);
    gone.delete('0');
    watch.update(gone);
    expect(watch.next()).toMatchObject({ count: 350, gone: [], last: true });
    expect(watch.next()).toMatchObject({ count: 349, gone: [0], rows: [{ handle: 349, row: late }], last: true });
    expect(watch.dirty).toBe(false);
  });

  it('starts a new epoch on a new connection and resends everything', () => {
    const watch = new TopicWatch(1, 'streams', {});
    const rows = new Map([['a', row(1)]]);
    watch.update(rows);
    expect(watch.next()).toMatchObject({ epoch: 0, seq: 1 });
    watch.restart();
    watch.update(rows);
    expect(watch.next()).toMatchObject({ epoch: 1, seq: 1, rows: [{}] });
  });
});
