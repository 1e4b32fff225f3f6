import { describe, expect, it } from 'vitest';
import type { AuditEnd, AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import type { StreamContent } from '#domain/actions/commands/preflight.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import { leftoversIn, unfinishedRestores } from './restore-leftovers.ts';

type RestoreCommand = Extract<Command, { kind: 'streamRestore' }>;

const begun = serverMs(Date.parse('2026-12-18T23:52:24Z'));
const newest = serverMs(Date.parse('2026-12-18T20:00:00Z'));
/** As recorded by the first release. */
const old: RestoreCommand = {
  ...{ kind: 'streamRestore', account: accountId('APP'), domain: domainName(''), original: 'BIG', state: '{}' },
  config: '{"name":"BIG"}',
  holding: { messages: 8144, bytes: 1_000_000, firstSeq: 1, lastSeq: 8144, consumers: 2 },
};
const command: RestoreCommand = { ...old, begun, newest };
const content: StreamContent = {
  ...{ messages: 238, firstSeq: 1, lastSeq: 238, deleted: 0, consumers: 0, matching: 238, firstMatching: null },
  ...{ sealed: false, denyDelete: false, denyPurge: false },
  created: '2026-12-18T23:52:27.560001317Z',
  lastTime: serverMs(newest - 1000),
};
const asWanted = { differing: [] };
const whole = { messages: 8144, lastSeq: 8144, consumers: 2, lastTime: newest };

describe('the stream under the name of an unfinished restore', () => {
  it('is a partial restore, even if its leader has no data', () => {
    const found = { messages: 238, firstSeq: 1, lastSeq: 238, consumers: 0 };
    expect(leftoversIn(command, asWanted, content)).toEqual({ kind: 'part', found, isSure: true });
    const empty = { ...content, messages: 0, firstSeq: 0, lastSeq: 0, lastTime: null };
    expect(leftoversIn(command, asWanted, empty)).toMatchObject({ kind: 'part', found: { messages: 0 } });
    // If the stream never had messages, only its consumers show the difference.
    const ofNone = { ...command, holding: { ...command.holding, messages: 0, firstSeq: 0, lastSeq: 0 } };
    expect(leftoversIn(ofNone, asWanted, empty)).toMatchObject({ kind: 'part', found: { consumers: 0 } });
    expect(leftoversIn(ofNone, asWanted, { ...empty, consumers: 2 })).toEqual({ kind: 'settled' });
  });

  it.each<[string, Partial<StreamContent>, readonly string[]]>([
    ['was fully restored', whole, []],
    ['was fully restored and has since been consumed', { ...whole, messages: 12, firstSeq: 8133 }, []],
    ['was fully restored and then emptied by its limits', { ...whole, messages: 0, firstSeq: 8145, consumers: 0 }, []],
    ['has since received a message', { lastTime: serverMs(newest + 1) }, []],
    ['holds more than the backup', { lastSeq: 9000 }, []],
    ['was created later with the same messages', { created: '2026-12-19T00:10:00Z' }, []],
    ['is configured differently', {}, ['subjects']],
  ])('needs no attention if it %s', (_, change, differing) => {
    expect(leftoversIn(command, { differing }, { ...content, ...change })).toEqual({ kind: 'settled' });
  });

  it('may belong to someone else if the start of the restore was not recorded', () => {
    expect(leftoversIn(old, asWanted, content)).toMatchObject({ kind: 'part', isSure: false });
    expect(leftoversIn({ ...command, begun: null }, asWanted, content)).toMatchObject({ kind: 'part', isSure: false });
  });
});

describe('restores in the audit log', () => {
  const basis = { leader: null, members: [] };
  const entry = (id: string, outcome: Outcome | null, name = 'BIG'): AuditEntry => {
    const end: AuditEnd | null = outcome && { at: localMs(1), outcome, after: basis };
    const of = { ...command, config: JSON.stringify({ name }) };
    return { id, at: localMs(1), actor: { user: null, account: null }, command: of, request: null, before: basis, end };
  };
  const openOf = (...entries: readonly AuditEntry[]) => unfinishedRestores(entries).map(({ id }) => id);
  const done: Outcome = { kind: 'verified', result: { kind: 'restored', messages: 1 }, tookMs: 1 };

  it('are open when the outcome is missing or could not be determined', () => {
    expect(openOf(entry('1', null), entry('2', null, 'OTHER'))).toEqual(['2', '1']);
    expect(openOf(entry('1', { kind: 'notVerified', reason: 'connectionLost' }))).toEqual(['1']);
    expect(openOf(entry('1', { kind: 'failed', code: null, description: '' }))).toEqual(['1']);
  });

  it('are settled by their own outcome or that of a later restore', () => {
    expect(openOf(entry('1', done))).toEqual([]);
    expect(openOf(entry('1', { kind: 'notVerified', reason: 'holdsLess' }))).toEqual([]);
    expect(openOf(entry('2', done), entry('1', null))).toEqual([]);
    // The later restore was never sent.
    expect(openOf(entry('1', null), entry('2', { kind: 'aborted', reason: 'nameInUse' }))).toEqual(['1']);
  });

  it('are distinguished from other actions', () => {
    const key = streamKey(domainName(''), accountId('APP'), streamName('BIG'));
    expect(openOf({ ...entry('1', null), command: { kind: 'streamDelete', stream: key } })).toEqual([]);
  });
});
