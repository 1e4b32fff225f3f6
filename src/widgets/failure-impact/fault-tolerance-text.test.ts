import { beforeAll, describe, expect, it } from 'vitest';
import { domainName, serverName } from '#domain/base/ids.ts';
import { englishTranslator } from '#testing/messages.ts';
import type { Translate } from '#ui/translate.ts';
import { describeFaultTolerance } from './fault-tolerance-text.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

type Known = Parameters<typeof describeFaultTolerance>[1];
const healthy: Known = {
  servers: 5,
  replicated: 2,
  uncertain: 0,
  nextLoss: [],
  metaNextLoss: [],
  resilience: { responding: 5, survives: 1, metas: [], single: 0, zones: [], metasNotKnown: 0 },
};
const reported = (change: Partial<Known>, resilience: Partial<Known['resilience']> = {}) =>
  describeFaultTolerance(t, { ...healthy, ...change, resilience: { ...healthy.resilience, ...resilience } }).join('; ');

describe("the cluster's fault tolerance summary", () => {
  it('says how many servers can fail and which zone must not', () => {
    const zones = [{ kind: 'az', of: 3, stopping: [{ name: 'az:a', streams: 3, metas: 0 }] }];
    expect(reported({}, { zones })).toBe('Fault tolerance: any 1 of 5 servers; Does not tolerate losing zone az:a');
    expect(reported({}, { zones: [{ kind: 'az', of: 3, stopping: [] }] })).toContain(
      'Tolerates losing any one zone (az)',
    );
  });

  it('excludes R1 streams from what it promises', () => {
    expect(reported({}, { single: 4 })).toBe('Fault tolerance: any 1 of 5 servers (excluding 4 R1 streams)');
    const zones = [{ kind: 'az', of: 3, stopping: [] }];
    expect(reported({}, { responding: 4, single: 1, zones })).toBe(
      'Fault tolerance: any 1 of the 4 remaining servers (excluding 1 R1 stream); Tolerates losing any one zone (az)',
    );
  });

  it('promises nothing for streams if none is replicated', () => {
    const metas = [{ domain: domainName(''), survives: 1, of: 3 }];
    const zones = [{ kind: 'az', of: 3, stopping: [] }];
    const none = 'Fault tolerance: none, because no stream is replicated';
    expect(reported({ servers: 3, replicated: 0 }, { responding: 3, single: 6, metas, zones })).toBe(
      `${none}; Meta group tolerates losing 1 of 3 peers`,
    );
    expect(reported({ servers: 1, replicated: 0 }, { responding: 1, single: 6 })).toBe(none);
  });

  it('names the servers that must not fail, and the fault tolerance of the meta group', () => {
    const nextLoss = [{ server: serverName('n2'), stops: 1 }];
    const metas = [{ domain: domainName(''), survives: 2, of: 5 }];
    expect(reported({ nextLoss }, { survives: 0, metas })).toBe(
      'Single point of failure (excluding R1 streams): n2; Meta group tolerates losing 2 of 5 peers',
    );
  });

  it('lists several single points of failure and clusters, and never shows an empty list', () => {
    const nextLoss = [{ server: serverName('n2'), stops: 1 }];
    const stopping = ['EAST', 'WEST'].map((name) => ({ name, streams: 1, metas: 0 }));
    const zones = [{ kind: 'cluster', of: 2, stopping }];
    expect(reported({ nextLoss, metaNextLoss: [serverName('n3')] }, { survives: 0, zones })).toBe(
      'Single points of failure (excluding R1 streams): n2, n3; Does not tolerate losing any of these clusters: EAST, WEST',
    );
    expect(reported({}, { survives: 0 })).toBe('Fault tolerance: none');
  });

  it('counts only further failures while a server is not responding', () => {
    expect(reported({}, { responding: 4 })).toBe('Fault tolerance: any 1 of the 4 remaining servers');
  });

  it('notes unknown quorums, and is empty while no server responds', () => {
    expect(reported({ uncertain: 2 })).toContain('Groups with unknown quorum are not counted');
    expect(reported({}, { responding: 0, survives: 0 })).toBe('');
  });
});
