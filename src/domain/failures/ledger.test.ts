import { describe, expect, it } from 'vitest';
import { aFailure, consumerOf, ledgerOf, failuresUpTo } from '#testing/failure-reports.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import type { FailureLedger } from './ledger.ts';
import { hasExpired, listedAfterEnd, maxFailedMessages, maxFailingConsumers } from './retention.ts';
import type { SentAttempt } from './tracked-message.ts';

const later = { at: localMs(900), time: serverMs(900) };
const ofOther = { consumer: consumerOf('worker', 'OTHER') };
const removal = { event: 'messageTerminated', why: 'Message deleted by stream limits' } as const;

function sending(ledger: FailureLedger) {
  const message = ledger.failures[0]!;
  const attempt: SentAttempt = {
    run: 'run',
    outcome: 'sending',
    way: 'publish',
    via: message.stream,
    at: localMs(5),
    after: 1,
    copy: null,
    removes: null,
  };
  ledger.change(message, { attempt });
  return [message, attempt] as const;
}

describe('the ledger', () => {
  it('lists each message once, oldest first, with ids that each account counts for itself', () => {
    const ledger = ledgerOf([aFailure(3), aFailure(1), aFailure(3), aFailure(2, ofOther)]);
    expect(ledger.failures).toMatchObject([
      { account: 'APP', id: 2, sequence: 1, state: 'waiting' },
      { account: 'OTHER', id: 1 },
      { account: 'APP', id: 1, sequence: 3 },
    ]);
  });

  it('ignores an advisory with a name that no server allows', () => {
    expect(ledgerOf([aFailure(1, { consumer: consumerOf('x'.repeat(2000)) })]).size).toBe(0);
  });

  it('opens a dismissed message when it fails anew, and not for an advisory that it knows', () => {
    const ledger = ledgerOf([aFailure(1)]);
    ledger.change(ledger.failures[0]!, { isDismissed: true });
    ledger.report(aFailure(1));
    expect(ledger.failures).toMatchObject([{ state: 'dismissed' }]);
    ledger.report(aFailure(1, later));
    expect(ledger.failures).toMatchObject([{ state: 'waiting', at: 900 }]);
  });

  it('takes a failure after a removal for that of another message', () => {
    const ledger = ledgerOf([aFailure(1), aFailure(1, { ...removal, time: serverMs(2) }), aFailure(1, later)]);
    expect(ledger.failures).toMatchObject([{ state: 'gone', event: 'maxDeliveries' }, { state: 'waiting' }]);
  });

  it.each(['before', 'after'])('knows a copy that fails %s its stream has acknowledged it', (when) => {
    const ledger = ledgerOf([aFailure(1)]);
    const sent = sending(ledger);
    if (when === 'before') ledger.report(aFailure(7));
    ledger.stored(...sent, 7);
    if (when === 'after') ledger.report(aFailure(7));
    expect(ledger.failures).toMatchObject([{ id: 1, sequence: 7, earlier: [1], state: 'failedAgain' }]);
  });

  it('puts an earlier run’s messages first, doubts those that were on their way, and journals only its own', () => {
    const earlier = ledgerOf(failuresUpTo(2));
    sending(earlier);
    const ledger = ledgerOf([aFailure(2), aFailure(3)]);
    const journalled: number[] = [];
    const note = ({ id }: { readonly id: number }) => void journalled.push(id);
    ledger.journal = { changed: note, dropped: note, save: () => Promise.resolve() };
    ledger.restore(earlier.all);
    expect(ledger.failures).toMatchObject([{ id: 1, state: 'unknown' }, { id: 2 }, { id: 3, sequence: 3 }]);
    expect(journalled).toEqual([3]);
  });
});

describe('retention', () => {
  it('makes room in the account that has the most, with its settled messages first, and counts the others', () => {
    const ledger = ledgerOf([aFailure(0, ofOther), ...failuresUpTo(maxFailedMessages - 1)]);
    const dismissed = ledger.failures.at(-1)!;
    ledger.change(dismissed, { isDismissed: true });
    ledger.report(aFailure(maxFailedMessages));
    const dropped = maxFailedMessages + 1 - ledger.size;
    expect([...ledger.overflow]).toEqual([['APP', dropped - 1]]);
    expect(ledger.get(dismissed)).toBeUndefined();
    expect(ledger.failures.slice(0, 2)).toMatchObject([{ account: 'OTHER' }, { sequence: dropped }]);
  });

  it('limits the consumers in the same way', () => {
    const own = Array.from({ length: maxFailingConsumers }, (_, n) => aFailure(n, { consumer: consumerOf(String(n)) }));
    const ledger = ledgerOf([aFailure(0, ofOther), ...own]);
    const dropped = maxFailingConsumers + 1 - ledger.size;
    expect([...ledger.overflow]).toEqual([['APP', dropped]]);
    expect(ledger.failures.slice(0, 2)).toMatchObject([{ account: 'OTHER' }, { sequence: dropped }]);
  });

  it('ends only for messages about which nothing is left to do', () => {
    const ledger = ledgerOf([aFailure(1), aFailure(2, removal), aFailure(3)]);
    ledger.change(ledger.failures[2]!, { isDismissed: true });
    expect(ledger.failures.map((one) => hasExpired(one, localMs(listedAfterEnd + 3)))).toEqual([false, true, false]);
  });
});
