import { describe, expect, it } from 'vitest';
import { auditEntry, auditLines, type AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { at } from '#testing/builders.ts';
import { memoryAuditStore, type AuditStore } from '#engine/storage/audit-store.ts';
import { Audit } from './audit.ts';

const plan: Plan = {
  command: { kind: 'metaStepDown', domain: domainName(''), preferred: null },
  permit: { kind: 'allowed' },
  basis: { leader: serverName('n1'), members: [] },
  effect: { kind: 'leaderChanges', candidates: [] },
  request: { subject: ['$JS', 'API', 'META', 'LEADER', 'STEPDOWN'], body: '' },
  cli: '',
  madeAt: at(0),
};
const entry: AuditEntry = auditEntry('1-a', at(0), { user: 'admin', account: '$SYS' }, plan);

/** Default: an identified cluster. */
function auditOf(
  store: AuditStore,
  cluster: string | null = '~1',
  onError: (error: unknown) => void = () => undefined,
) {
  const audit = new Audit({ store, shared: 'C1', onChange: () => undefined, onError });
  audit.setCluster(cluster);
  return audit;
}

describe('the audit log', () => {
  it('has stored an entry by the time the call resolves', async () => {
    const store = memoryAuditStore();
    await auditOf(store).keep(entry);
    expect(await store.load('~1')).toEqual([entry]);
  });

  it('shows entries from earlier pages, for the same cluster only', async () => {
    const store = memoryAuditStore();
    await auditOf(store).keep(entry);
    const later = auditOf(store);
    await expect.poll(() => later.entries.size).toBe(1);
    expect(await store.load('~2')).toEqual([]);
  });

  it('shows entries stored by cluster name alone, flagged as possibly from another cluster', async () => {
    const store = memoryAuditStore();
    await store.put('C1', entry);
    const audit = auditOf(store);
    await expect.poll(() => [...audit.entries.values()]).toEqual([{ ...entry, clusterUncertain: true }]);
    expect(auditLines([...audit.entries.values()], 'C1')).toContain('"clusterUncertain":true');
  });

  it('shows entries immediately and stores them later if the cluster is not identified yet', async () => {
    const store = memoryAuditStore();
    const audit = auditOf(store, null);
    await audit.keep(entry);
    expect([...audit.entries.keys()]).toEqual([entry.id]);
    audit.setCluster('~1');
    await expect.poll(() => store.load('~1')).toEqual([entry]);
    audit.setCluster(null);
    await audit.keep({ ...entry, id: '2-a' });
    expect(await store.load('~1')).toEqual([entry]);
  });

  it('stores the outcome of an action with its start, even after the connection is lost', async () => {
    const store = memoryAuditStore();
    const audit = auditOf(store);
    await audit.keep(entry);
    audit.setCluster(null);
    const ended: AuditEntry = { ...entry, published: 'whole' };
    await audit.keep(ended);
    expect(await store.load('~1')).toEqual([ended]);
  });

  it('holds only the newest 1,000 entries in memory if a mandatory store has the others', async () => {
    const audit = auditOf({ load: () => Promise.resolve([]), put: () => Promise.resolve(), isMandatory: true });
    for (let id = 1000; id <= 2001; id += 1) await audit.keep({ ...entry, id: String(id) });
    expect([audit.entries.size, [...audit.entries.keys()][0]]).toEqual([1000, '1002']);
  });

  it('reports a store failure without blocking actions', async () => {
    const reported: unknown[] = [];
    const full: AuditStore = { load: () => Promise.resolve([]), put: () => Promise.reject(new Error('quota')) };
    const audit = auditOf(full, '~1', (error) => reported.push(error));
    await audit.keep(entry);
    expect(reported).toHaveLength(1);
    expect([...audit.entries.values()]).toEqual([entry]);
  });
});
