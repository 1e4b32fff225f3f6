import { describe, expect, it } from 'vitest';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { at } from '#testing/builders.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { AuditBacklog } from './audit-backlog.ts';
import { memoryAuditStore } from './audit-store.ts';

const entry = (id: string, change: Partial<AuditEntry> = {}): AuditEntry => ({
  id,
  at: at(0),
  actor: { user: 'admin', account: '$SYS' },
  command: { kind: 'serverReload', server: 'N1' as never },
  request: null,
  before: { leader: null, members: [] },
  end: null,
  ...change,
});

/** `answer` runs before each write to a real store. */
function backlogOf(answer: () => Promise<void>) {
  const store = memoryAuditStore();
  const clock = fakeClock();
  const reported: { sizes: number[]; errors: unknown[] } = { sizes: [], errors: [] };
  const backlog: AuditBacklog = new AuditBacklog({
    store: {
      load: (cluster) => store.load(cluster),
      put: (cluster, row) => answer().then(() => store.put(cluster, row)),
    },
    clock,
    onChange: () => reported.sizes.push(backlog.size),
    onError: (error) => reported.errors.push(error),
  });
  return { backlog, clock, store, told: reported };
}

describe('the backlog of audit log writes', () => {
  it('is normally empty: an entry is written before the action proceeds', async () => {
    const { backlog, store, told: reported } = backlogOf(() => Promise.resolve());
    await backlog.put('C1', entry('1'));
    expect(await store.load('C1')).toHaveLength(1);
    expect(reported).toEqual({ sizes: [], errors: [] });
  });

  it('delays one action by 2 s and later ones not at all, and is written once the store responds', async () => {
    let answer: () => void = () => undefined;
    const blocked = new Promise<void>((resolve) => (answer = resolve));
    const { backlog, clock, store, told: reported } = backlogOf(() => blocked);
    let gone = 0;
    void backlog.put('C1', entry('1')).then(() => (gone += 1));
    await clock.advance(1999);
    expect(gone).toBe(0);
    await clock.advance(1);
    expect(gone).toBe(1);
    await backlog.put('C1', entry('1', { published: 'intent' }));
    await backlog.put('C1', entry('2'));
    expect(reported.sizes.at(-1)).toBe(2);
    answer();
    await expect.poll(() => reported.sizes.at(-1)).toBe(0);
    expect(await store.load('C1')).toEqual([entry('1', { published: 'intent' }), entry('2')]);
  });

  it('does not retry a state of an entry that a later one has replaced', async () => {
    const answers = [() => Promise.reject(new Error('quota')), () => new Promise<void>((done) => setImmediate(done))];
    const { backlog, clock, store } = backlogOf(() => answers.shift()?.() ?? Promise.resolve());
    await Promise.all([backlog.put('C1', entry('1')), backlog.put('C1', entry('1', { published: 'whole' }))]);
    await clock.advance(10_000);
    expect(await store.load('C1')).toEqual([entry('1', { published: 'whole' })]);
  });

  it('does not treat an unreadable store as empty', async () => {
    const store = memoryAuditStore();
    await store.put('C1', entry('1'));
    const clock = fakeClock();
    const disk = { isGone: true };
    const load = (cluster: string) => (disk.isGone ? Promise.reject(new Error('gone')) : store.load(cluster));
    const backlog = new AuditBacklog({
      store: { ...store, load },
      clock,
      onChange: () => undefined,
      onError: () => undefined,
    });
    const loaded = backlog.load('C1');
    expect(backlog.isUnread).toBe(false);
    await clock.advance(2000);
    expect(backlog.isUnread).toBe(true);
    disk.isGone = false;
    await clock.advance(10_000);
    expect(await loaded).toHaveLength(1);
    expect(backlog.isUnread).toBe(false);
  });

  it('retries with the latest state of an entry after the disk was full', async () => {
    const disk = { isFull: true };
    const {
      backlog,
      clock,
      store,
      told: reported,
    } = backlogOf(() => (disk.isFull ? Promise.reject(new Error('quota')) : Promise.resolve()));
    await backlog.put('C1', entry('1'));
    await backlog.put('C1', entry('1', { published: 'failed' }));
    expect(reported).toMatchObject({ sizes: [1, 1], errors: [new Error('quota')] });
    await clock.advance(10_000);
    expect(reported.sizes.at(-1)).toBe(1);
    disk.isFull = false;
    await clock.advance(10_000);
    expect(reported.sizes.at(-1)).toBe(0);
    expect(await store.load('C1')).toEqual([entry('1', { published: 'failed' })]);
  });
});
