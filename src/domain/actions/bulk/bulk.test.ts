import { describe, expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import type { Effect } from '#domain/actions/commands/command.ts';
import { bulkConfirmation, bulkTotals } from './bulk.ts';

const totals = (...effects: readonly Effect[]) => bulkTotals(effects.map((effect) => ({ effect })));

function scale(from: number, to: number, bytes: number | null): Effect {
  const size = { of: from, need: 1 };
  return {
    kind: 'replicasChange',
    from,
    to,
    before: size,
    after: size,
    present: [],
    candidates: [],
    messages: 1,
    bytes,
  };
}

describe('one action on many streams', () => {
  it('counts the data of every new replica, and none for a removed one', () => {
    expect(totals(scale(1, 3, 100), scale(5, 3, 900), scale(2, 3, null))).toMatchObject({
      replicasAdded: 3,
      replicasRemoved: 2,
      bytesCopied: 200,
      uncounted: 1,
    });
  });

  it('says of how many deleted streams the figures are not certain', () => {
    const gone = { kind: 'streamGoes', messages: 5, bytes: 1, consumers: 2, unseen: false } as const;
    expect(totals(gone, { ...gone, unseen: true }, { ...gone, messages: null })).toMatchObject({
      messagesLost: 10,
      consumersLost: 6,
      uncounted: 2,
    });
  });

  it('asks for typing wherever the action on one stream does', () => {
    expect(bulkConfirmation({ kind: 'streamStepDown' }, 13)).toBeNull();
    expect(bulkConfirmation({ kind: 'streamScale', replicas: 3 }, 13)).toBeNull();
    expect(bulkConfirmation({ kind: 'streamScale', replicas: 1 }, 13)).toBe('R1 13');
    expect(bulkConfirmation({ kind: 'streamPeerRemove', server: serverName('n3') }, 13)).toBe('n3 13');
    expect(bulkConfirmation({ kind: 'streamPurge' }, 13)).toBe('purge 13');
    expect(bulkConfirmation({ kind: 'streamDelete' }, 13)).toBe('delete 13');
  });
});
