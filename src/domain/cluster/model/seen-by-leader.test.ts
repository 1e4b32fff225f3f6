import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { isSeenByLeader } from './seen-by-leader.ts';

const presence = { kind: 'silent', since: at(0), announced: null } as const;
const fresh = { kind: 'fresh', age: 500 } as const;

describe('a server that is not responding to the console', () => {
  it('is seen elsewhere if its leader had contact after it could have died', () => {
    expect(isSeenByLeader({ presence, contact: fresh }, at(6000))).toBe(true);
  });

  it("is not seen elsewhere while the leader's report may be stale: a dead peer looks active for up to 2.5 s", () => {
    expect(isSeenByLeader({ presence, contact: fresh }, at(4000))).toBe(false);
    expect(isSeenByLeader({ presence, contact: { kind: 'late', age: 3000 } }, at(9000))).toBe(false);
    expect(isSeenByLeader({ presence, contact: { kind: 'unknown' } }, at(9000))).toBe(false);
    expect(isSeenByLeader({ presence, contact: fresh }, null)).toBe(false);
  });

  it('is seen elsewhere if the console has never seen it but its leader has contact', () => {
    const never = { kind: 'neverHeard' } as const;
    expect(isSeenByLeader({ presence: never, contact: fresh }, at(0))).toBe(true);
    expect(isSeenByLeader({ presence: never, contact: { kind: 'lost', age: 12_000 } }, at(0))).toBe(false);
  });

  it('is not seen elsewhere if it announced its shutdown or is responding', () => {
    const reported = { ...presence, announced: 'shutdown' } as const;
    expect(isSeenByLeader({ presence: reported, contact: fresh }, at(9000))).toBe(false);
    expect(isSeenByLeader({ presence: { kind: 'answering' }, contact: fresh }, at(9000))).toBe(false);
  });
});
