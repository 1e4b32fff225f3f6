import { setImmediate as settle } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import { domainName, serverId, serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { readTriage, type TriageList } from '#domain/cluster/diagnosis/triage.ts';
import type { ClusterModel, Presence, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { memoryDocumentStore, type ClusterDocuments } from '#engine/storage/document-store.ts';
import { RememberedServers } from './remembered-servers.ts';

const core = serverName('core');
const gone: Presence = { kind: 'silent', since: localMs(0), announced: 'shutdown' };
const decided = (kind: string) =>
  readTriage([
    [
      serverDownId(core),
      { kind, reason: 'retired', until: 9, by: null, at: 1, severity: 'P2', count: 1, critical: [] },
    ],
  ]);

/** Each call of the result is a new start with the same storage. */
function storage() {
  const store = memoryDocumentStore();
  const documents: ClusterDocuments = {
    read: (kind) => store.read('c', kind),
    write: (kind, value) => store.write('c', kind, value),
  };
  return async () => {
    const host = { expectServers: vi.fn(), forgetServer: vi.fn() };
    const decide = vi.fn(() => Promise.resolve(true));
    const known = new RememberedServers(
      { host, documents: () => documents, onError: (error) => expect.unreachable(String(error)) },
      { decide },
    );
    const metas = new Map([['hub', {}]]);
    const see = async (change: Partial<ServerModel> | null, decisions: TriageList = new Map()) => {
      const server = { name: core, id: 'N1', cluster: 'C1', jetstream: false, presence: { kind: 'answering' } };
      const servers = new Map(
        change === null ? [] : [[core, { ...server, domain: 'hub', metaRole: 'unknown', ...change }]],
      );
      known.observe({ servers, metas } as unknown as ClusterModel, decisions);
      await settle();
    };
    await see(null);
    return { see, decide, ...host };
  };
}

describe('a server without JetStream', () => {
  it('is expected after a new start, until its incident is accepted', async () => {
    const start = storage();
    await (await start()).see({});
    const second = await start();
    expect(second.expectServers).toHaveBeenCalledWith([core]);

    await second.see({ presence: gone }, decided('muted'));
    expect(second.forgetServer).not.toHaveBeenCalled();
    await second.see({ presence: gone }, decided('accepted'));
    expect(second.forgetServer).toHaveBeenCalledWith(core);
    expect((await start()).expectServers).toHaveBeenCalledWith([]);
  });

  it('is no longer accepted as gone once it is back', async () => {
    const { see, decide } = await storage()();
    await see({}, decided('accepted'));
    expect(decide).toHaveBeenCalledWith(serverDownId(core), null);
  });

  it.each([
    ['has no name of its own', { id: serverId('core') }],
    ['is in no cluster', { cluster: null }],
    ['has JetStream after all', { jetstream: true }],
  ])('is not expected if it %s', async (_, change) => {
    const start = storage();
    await (await start()).see(change);
    expect((await start()).expectServers).toHaveBeenCalledWith([]);
  });
});

describe('a server that is not remembered', () => {
  it.each([
    ['has no name of its own', { id: serverId('core') }],
    ['is a lone leaf node', { cluster: null }],
    ['has JetStream in a domain without a meta group', { jetstream: true, domain: domainName('edge') }],
    ['is not listed by the meta leader', { jetstream: true, metaRole: 'notMember' }],
  ] as const)('is forgotten once accepted, and news again once back, if it %s', async (_, change) => {
    const { see, forgetServer, decide } = await storage()();
    await see({ ...change, presence: gone }, decided('accepted'));
    expect(forgetServer).toHaveBeenCalledWith(core);
    await see(change, decided('accepted'));
    expect(decide).toHaveBeenCalledWith(serverDownId(core), null);
  });

  it.each(['member', 'unknown'] as const)('stays with JetStream and the meta role %s', async (metaRole) => {
    const { see, forgetServer } = await storage()();
    await see({ jetstream: true, metaRole, presence: gone }, decided('accepted'));
    expect(forgetServer).not.toHaveBeenCalled();
  });
});
