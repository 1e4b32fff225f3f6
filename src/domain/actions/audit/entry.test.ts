import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { auditEntry, auditIdsToEvict, auditLines, maxAuditEntries } from './entry.ts';

const n = serverName;
const plan: Plan = {
  command: { kind: 'streamMove', stream: streamKey(domainName(''), accountId('APP'), streamName('S')), from: n('n1') },
  permit: { kind: 'allowed' },
  basis: { leader: n('n1'), members: [n('n1'), n('n2')] },
  effect: { kind: 'changeEnds', status: null },
  request: { subject: ['$JS', 'API', 'X'], body: '{}' },
  cli: 'nats',
  madeAt: at(0),
};
const actor = { user: 'admin', account: '$SYS' };
const entry = auditEntry('2-a', at(5), actor, plan);

describe('an audit log entry', () => {
  it('records the actor, command, request and prior state, with no outcome yet', () => {
    expect(entry).toEqual({
      id: '2-a',
      at: at(5),
      actor,
      command: plan.command,
      request: { subject: '$JS.API.X', body: '{}' },
      before: plan.basis,
      end: null,
    });
  });

  it('serializes to one line of JSON, whatever its names contain', () => {
    const hostile = auditEntry('1-b', at(0), { user: 'a\nb\u009b', account: null }, { ...plan, request: null });
    const after = { leader: n('n2'), members: [n('n2')] };
    const ended = { ...entry, end: { at: at(9), outcome: { kind: 'aborted', reason: 'planChanged' }, after } as const };
    const lines = auditLines([ended, hostile], 'C1').trimEnd().split('\n');
    expect(lines).toHaveLength(2);
    // No control characters that a terminal would act on.
    expect(lines.join('')).not.toMatch(/\p{Cc}/u);
    expect(JSON.parse(lines[0]!)).toMatchObject({
      id: '1-b',
      cluster: 'C1',
      actor: { user: 'a\nb\u009b' },
      request: null,
    });
    expect(JSON.parse(lines[1]!)).toMatchObject({
      at: new Date(at(5)).toISOString(),
      end: { at: new Date(at(9)).toISOString(), outcome: { kind: 'aborted' }, after: { leader: 'n2' } },
    });
  });

  it('is evicted when newer entries reach the retention limit', () => {
    const ids = Array.from({ length: maxAuditEntries + 2 }, (_, index) => String(index).padStart(6, '0'));
    expect(auditIdsToEvict(ids.toReversed())).toEqual(['000000', '000001']);
    expect(auditIdsToEvict(ids.slice(2))).toEqual([]);
  });
});
