import * as v from 'valibot';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { RunState } from '#domain/runs/run.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { damagedDocument, memoryDocumentStore } from '#engine/storage/document-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { at } from '#testing/builders.ts';
import { heldSession } from '#testing/engine/held-session.ts';
import { fakeClock, type FakeClock } from '#testing/fakes/fake-clock.ts';
import { addStream, generateCluster, nodeOf, restart } from '#testing/scripted-server/cluster.ts';
import { englishTranslator } from '#text/english.ts';
import { beginRequest, type GateBody } from '#service/api/schemas.ts';
import { MaintenanceGate } from './maintenance-gate.ts';

const person = { name: 'deploy', role: 'operator' } as const;

async function service(depsOf: (clock: FakeClock) => Partial<EngineDeps> = () => ({})) {
  const clock = fakeClock(at(0));
  const cluster = generateCluster({ servers: 5, streams: 0, accounts: ['APP'], now: () => clock.now() });
  const orders = addStream(cluster, 'APP', 'ORDERS', ['n5', 'n2', 'n3'], { consumers: ['worker'] });
  const disk = { clusters: memoryKnownClusterStore(), documents: memoryDocumentStore() };
  const start = async () => {
    const held = heldSession(cluster, clock, [], {
      ...disk,
      commands: () => Promise.resolve(createCommands),
      ...depsOf(clock),
    });
    held.signIn();
    onTestFinished(() => {
      held.holder.stop();
      expect(held.faults).toEqual([]);
    });
    await held.advance(25_000);
    return { ...held, gate: new MaintenanceGate(held.holder, englishTranslator()) };
  };
  let running = await start();
  const ask =
    (step: 'begin' | 'end' | 'cancel') =>
    async (server: string, more = {}) => {
      const answers: GateBody[] = [];
      const request = { ...v.parse(beginRequest, { server, holder: server }), ...more };
      void running.gate[step](person, request).then((answer) => answers.push(answer));
      while (answers.length === 0) await clock.advance(100);
      return `${answers[0]!.state}: ${answers[0]!.reasons.join(' ')}`;
    };
  return {
    ...{ cluster, orders, begin: ask('begin'), end: ask('end'), cancel: ask('cancel') },
    pass: (seconds: number) => clock.advance(seconds * 1000),
    disk,
    view: () => running.holder.view!,
    runs: () => running.holder.session!.modules!.get(RunsModule),
    restartService: async (meanwhile?: () => Promise<void>) => {
      running.holder.stop();
      await meanwhile?.();
      running = await start();
    },
  };
}

it.each(['convert', 'failOver'] as const)('a run of the kind %s holds up a stop until it is over', async (kind) => {
  const { begin, pass, runs } = await service();
  const account = accountId('APP');
  const task = { kind, stream: streamKey(domainName(''), account, streamName('ORDERS')) };
  let state: RunState = 'running';
  const status = () => ({ state, progress: { done: 4, of: 9 } });
  runs().add({ task, account, person: 'ann', byTenant: false, startedAt: at(0) }, { status, hasOwnControls: true });
  expect(await begin('n2')).toMatch(/^waiting: A run is changing streams: 4 of 9\./);
  state = 'done';
  await pass(5);
  expect(await begin('n2')).toBe('done: Safe to stop n2.');
});

describe('the grant', () => {
  it('is held from begin until the new process has caught up, in the name of its person', async () => {
    const { cluster, orders, begin, end, pass, view } = await service();
    expect(await begin('n2')).toBe('done: Safe to stop n2.');
    expect(view().cluster.problems?.mutedServers).toMatchObject([{ server: 'n2' }]);
    expect(await end('n2')).toMatch(/^waiting: n2 has not restarted/);
    orders.lastSeq += 50_000;
    orders.behind.set('n2', 50_000);
    restart(cluster, 'n2');
    await pass(20);
    expect(await end('n2')).toMatch(/^waiting: .*APP\/ORDERS/);
    orders.behind.clear();
    await pass(20);
    expect(await begin('n3')).toMatch(/^waiting: n2 is in maintenance/);
    expect(await end('n2')).toBe('done: n2 has caught up.');
    const entries = [...view().rows('audit')!.values()].map(({ command, actor }) => `${command.kind} ${actor.person}`);
    expect(entries.sort()).toEqual(['maintenanceBegin deploy', 'maintenanceEnd deploy', 'serverMute deploy']);
    expect(await begin('n3')).toMatch(/^done/);
  });

  it('is refused to another script for the same server, and outlasts the service', async () => {
    const { begin, cancel, restartService } = await service();
    await begin('n2');
    await restartService();
    await cancel('n2', { holder: 'other' });
    expect(await begin('n2', { holder: 'other' })).toMatch(/^waiting: n2 is in maintenance/);
    expect(await begin('n2')).toMatch(/^done/);
    await cancel('n2');
    expect(await begin('n3')).toMatch(/^done/);
  });

  it('expires only once its server is back', async () => {
    const { cluster, begin, pass, view } = await service();
    await begin('n2', { seconds: 10 });
    nodeOf(cluster, 'n2').up = false;
    await pass(60);
    expect(view().rows('stopGrant')?.size).toBe(1);
    restart(cluster, 'n2');
    await pass(40);
    expect(view().rows('stopGrant')?.size).toBe(0);
  });

  it('is not freed by a jump of the date', async () => {
    let skew = 0;
    const { begin, pass } = await service((clock) => ({ clock: { ...clock, now: () => localMs(clock.now() + skew) } }));
    await begin('n2');
    skew = 2 * 3_600_000;
    await pass(40);
    expect(await begin('n3')).toMatch(/^waiting: n2 is in maintenance/);
  });

  it('that cannot be read keeps every server running, until a person cancels it', async () => {
    const { begin, cancel, end, disk, restartService } = await service();
    const write = vi.spyOn(disk.documents, 'write');
    await begin('n2');
    const [cluster, kind] = write.mock.calls.find(([, { name }]) => name === 'maintenance')!;
    await restartService(() => disk.documents.write(cluster, kind, damagedDocument));
    expect(await begin('n3')).toMatch(/^waiting: The stored grant cannot be read.*maintenance cancel n3/);
    expect(await end('n2')).toMatch(/^waiting: The stored grant/);
    // A script that gives up cancels under its own name.
    await cancel('n3');
    expect(await begin('n3')).toMatch(/^waiting: The stored grant/);
    expect(await cancel('n3', { holder: undefined })).toMatch(/^done/);
    expect(await begin('n3')).toMatch(/^done/);
  });

  it('is in the model for as long as it binds', async () => {
    const { begin, cancel, view } = await service();
    const granted = () => view().model.servers.get(serverName('n2'))?.granted?.to;
    await begin('n2');
    expect(granted()).toBe('script');
    await cancel('n2');
    expect(granted()).toBeUndefined();
  });

  it('is not given while the state folder cannot be written', async () => {
    const { begin } = await service(() => ({ stateFault: () => 'ENOSPC' }));
    expect(await begin('n2')).toMatch(/^waiting: The grant cannot be/);
  });
});

describe('begin', () => {
  it('notices a server that has died since the last poll', async () => {
    const { cluster, begin } = await service();
    nodeOf(cluster, 'n3').up = false;
    expect(await begin('n2')).toMatch(/^waiting: n3 is not responding/);
  });

  it('notices a replica that has fallen behind since the last poll', async () => {
    const { orders, begin } = await service();
    orders.lastSeq += 3;
    orders.behind.set('n3', 3);
    expect(await begin('n2')).toMatch(/^waiting: .*APP\/ORDERS/);
  });

  it('moves the meta leader, and lets no other script move leaders meanwhile', async () => {
    const { cluster, begin, pass } = await service();
    expect(await begin('n1')).toMatch(/^waiting: Moving leaders/);
    await pass(6);
    expect(cluster.metaLeader).toBe('n2');
    expect(await begin('n4')).toBe('waiting: Another script is preparing n1.');
    await pass(15);
    expect(await begin('n4')).toMatch(/^done/);
  });

  it('needs each stream that would stop to be accepted', async () => {
    const { cluster, begin, pass } = await service();
    addStream(cluster, 'APP', 'ONE', ['n4']);
    addStream(cluster, 'APP', 'CACHE', ['n4'], { config: { storage: 'memory' } });
    await pass(30);
    expect(await begin('n4', { accept: ['ONE', 'OTHER/CACHE'] })).toMatch(
      /^refused: Streams that stop with n4: APP\/CACHE\. .*lost: APP\/CACHE/,
    );
    expect(await begin('n4', { accept: ['ONE', 'APP/CACHE'] })).toMatch(/^done/);
  });

  it('needs elections to be accepted without access to the account, and knows a wrong name', async () => {
    const { begin } = await service();
    expect(await begin('n9')).toMatch(/^refused: No server named n9/);
    expect(await begin('n5')).toMatch(/^refused: .*no access to APP/);
    expect(await begin('n5', { acceptElections: true })).toMatch(/^done: Leaders that stay/);
  });
});
