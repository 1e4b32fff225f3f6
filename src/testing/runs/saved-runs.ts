/** How each kind of run that the service saves is started, and what it is to make of its stream. */
import { expect } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import type { startStreamingGroup } from '#scripts/streaming/system.ts';
import { bulkCommand, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { pageHolder } from '#domain/actions/maintenance/stop-grant.ts';
import { accountId, domainName, serverName, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { ResendSource } from '#domain/failures/resend.ts';
import type { Run, RunTask } from '#domain/runs/run.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { keyOf } from '#testing/handovers/conversion.ts';
import type { HandoverLab } from '#testing/handovers/lab.ts';
import { valueOf } from '#testing/nats-home.ts';

/** A stream with three messages on its name as the subject, and a consumer that has read none. */
export interface Scene {
  readonly lab: HandoverLab;
  /** A NATS Streaming system, which the service knows as `old`. */
  readonly old: Awaited<ReturnType<typeof startStreamingGroup>>;
  readonly name: string;
  readonly stream: StreamKey;
  readonly leader: ServerName;
}

interface Change {
  readonly config?: object;
  readonly bodies?: readonly string[];
}

export interface SavedRunCase {
  readonly config?: object;
  /** Resolves with the function that starts the run. */
  readonly plan: (scene: Scene) => Promise<() => Promise<unknown>>;
  /** What a person does with the run once the service is back. By default they cancel it. */
  readonly resume?: (scene: Scene, run: Run) => Promise<unknown>;
  /** What differs afterwards. `null`: the stream is gone. */
  readonly result?: Change | ((scene: Scene) => Change) | null;
  /** Called once no run is left. */
  readonly check?: (scene: Scene) => Promise<unknown>;
  /** The suffix of the stream that has the messages afterwards. */
  readonly successor?: string;
}

export const bodies = ['one', 'two', 'three'];

const allowed = ({ lab }: Scene, command: Command) =>
  waitFor(
    async () => {
      const plan = await lab.call('planCommand', command);
      expect(plan.permit).toEqual({ kind: 'allowed' });
      return plan;
    },
    { what: `a plan of ${command.kind}`, timeoutMs: 90_000 },
  );

const bulk = (actionOf: (scene: Scene) => BulkAction) => async (scene: Scene) => {
  const [action, { stream }] = [actionOf(scene), scene];
  const { basis, removes, seen } = await allowed(scene, bulkCommand(action, stream));
  return () => scene.lab.call('startBulk', { action, streams: [{ stream, basis, removes, seen }], resumes: null });
};

async function resend({ lab, name }: Scene, source: ResendSource) {
  const choices = { isDirect: false, removesOriginals: false, rate: 10 };
  const request = { draft: `${name}-${source.kind}`, source, choices };
  const ready = async () => {
    const planning = await lab.call('planResend', request);
    // The service may not have seen the new stream yet.
    const isWhole = planning.kind === 'ready' && planning.plan.skipped.notListened === undefined;
    return isWhole ? planning.plan : expect.unreachable(JSON.stringify(planning));
  };
  const { basis } = await waitFor(ready, { what: 'a plan for sending again' });
  return async () => valueOf(await lab.call('startResend', { ...request, basis }));
}

async function failover({ lab, name }: Scene) {
  await createStream(lab.clusters.home, { name: `${name}_NEW`, mirror: { name }, num_replicas: 3 });
  const choices = { kind: 'failOver', stream: keyOf(`${name}_NEW`), subjects: [] } as const;
  await expect.poll(() => lab.plan(choices), { timeout: 60_000 }).toMatchObject({ figures: { stranded: { most: 0 } } });
  return handover(lab, choices);
}

async function handover(lab: HandoverLab, choices: Parameters<HandoverLab['plan']>[0]) {
  const plan = await lab.readyPlan(choices);
  return async () => valueOf(await lab.confirm(choices, plan));
}

async function moveChannel({ lab, name }: Scene, run?: Run) {
  const all = {
    system: 'old',
    account: accountId('APP'),
    domain: domainName(''),
    replicas: 3,
    prefix: '',
    skipped: [],
  };
  const { call, page } = lab;
  const copy = async () => {
    const channels = valueOf(await call('planMove', all)).channels.map(({ channel }) => channel);
    expect(channels).toContain(`${name}_NEW`);
    const choices = { ...all, skipped: channels.filter((channel) => channel !== `${name}_NEW`) };
    const kind = (await call('controlMove', { kind: 'copy', choices }))?.kind ?? 'started';
    expect(kind).toBeOneOf(['started', 'nothingToMove']);
    return kind;
  };
  // The kill has come after the last request.
  if ((await waitFor(copy, { what: 'the copy to start' })) === 'nothingToMove')
    return call('controlRun', { id: run!.id, kind: 'streamingMove', control: 'cancel' });
  const moves = page.watch('move');
  await expect.poll(() => moves()[0]?.phase, { timeout: 60_000 }).toBe('following');
  return call('controlMove', { kind: 'switch' });
}

const resumeHandover = ({ lab }: Scene, { id }: Run) => lab.control(id, 'resume', true);

/** A move of such a stream has several steps, and temporary settings between them. */
const withDetour = { retention: 'interest', num_replicas: 1 };

type Peer = { readonly name: ServerName };

type JobKind = 'upload' | 'download' | 'backup' | 'restore' | 'publishMany';

/** The compiler asks for each new kind here. */
export const savedRunCases: Record<Exclude<RunTask['kind'], JobKind>, SavedRunCase> = {
  streamPurge: { plan: bulk(() => ({ kind: 'streamPurge' })), result: { bodies: [] } },
  streamDelete: { plan: bulk(() => ({ kind: 'streamDelete' })), result: null },
  streamStepDown: { plan: bulk(() => ({ kind: 'streamStepDown' })) },
  streamMove: { config: withDetour, plan: bulk(({ leader }) => ({ kind: 'streamMove', server: leader })) },
  streamScale: {
    config: withDetour,
    plan: bulk(() => ({ kind: 'streamScale', replicas: 3 })),
    result: { config: { num_replicas: 3 } },
  },
  streamPeerRemove: {
    async plan(scene) {
      const { lab, name, leader } = scene;
      const { cluster } = (await askApp(lab.clusters.home, `STREAM.INFO.${name}`)) as { cluster: { replicas: Peer[] } };
      // The test's own clients use n1.
      const server = cluster.replicas.map((one) => one.name).find((one) => one !== 'n1' && one !== leader)!;
      await lab.clusters.home.kill(server);
      return bulk(() => ({ kind: 'streamPeerRemove', server }))(scene);
    },
    async check({ lab: { clusters } }) {
      for (const { name, state } of clusters.home.servers) if (state !== 'running') await clusters.home.start(name);
      await clusters.home.waitUntilHealthy(60_000);
    },
  },
  peerChange: {
    config: withDetour,
    async plan(scene) {
      const plan = await allowed(scene, { kind: 'streamScale', stream: scene.stream, replicas: 3 });
      return () => scene.lab.call('runCommand', plan);
    },
    result: { config: { num_replicas: 3 } },
  },
  leaders: {
    async plan(scene) {
      const command = { kind: 'streamStepDown', stream: scene.stream, preferred: null } as const;
      await allowed(scene, command);
      return () => scene.lab.call('moveLeaders', { server: scene.leader, steps: [{ command, from: scene.leader }] });
    },
  },
  spread: {
    async plan(scene) {
      const move = { stream: scene.stream, from: scene.leader };
      await allowed(scene, { kind: 'streamMove', ...move });
      return () => scene.lab.call('spreadReplicas', { moves: [move] });
    },
  },
  evacuation: {
    config: withDetour,
    async plan(scene) {
      const { lab, stream, leader: server } = scene;
      await allowed(scene, { kind: 'streamMove', stream, from: server });
      return () => lab.call('evacuate', { kind: 'start', server, domain: domainName(''), pace: 'paced' });
    },
  },
  verification: {
    async plan(scene) {
      await allowed(scene, { kind: 'streamStepDown', stream: scene.stream, preferred: null });
      return () => scene.lab.call('verifyReplicas', { streams: [scene.stream], movesLeaders: true, resumes: null });
    },
  },
  resend: {
    plan: (scene) => {
      const range = { stream: scene.stream, from: 1, to: bodies.length, filter: '' };
      return resend(scene, { kind: 'replay', ...range, only: null, target: { kind: 'original' } });
    },
    resume: async (scene, { id }) => (await resend(scene, { kind: 'rest', run: id }))(),
    result: { bodies: [...bodies, ...bodies] },
  },
  convert: {
    plan: ({ lab, stream }) => {
      const to = { cluster: null, stream };
      return handover(lab, { kind: 'convert', stream, to, storage: 'memory', retention: 'limits', replicas: 3 });
    },
    resume: resumeHandover,
    result: { config: { storage: 'memory' } },
  },
  failOver: { plan: failover, resume: resumeHandover, successor: '_NEW' },
  comeBack: {
    async plan(scene) {
      expect(await scene.lab.rest(await (await failover(scene))())).toMatchObject({ state: 'done' });
      return handover(scene.lab, { kind: 'comeBack', stream: keyOf(`${scene.name}_NEW`), until: 'mirror' });
    },
    resume: resumeHandover,
    successor: '_NEW',
  },
  maintenance: {
    async plan(scene) {
      const { lab, leader: server } = scene;
      const moveLeaders = await savedRunCases.leaders.plan(scene);
      const note = (id: string | null, done: number) =>
        lab.call('noteMaintenance', { id, server, search: { prepared: server }, progress: { done, of: 2 } });
      const grant = { server, holder: pageHolder };
      return async () => {
        const id = await note(null, 1);
        expect(await lab.call('takeStopGrant', { ...grant, until: localMs(Date.now() + 600_000) })).toBe('done');
        await moveLeaders();
        await expect.poll(() => leaderOf(lab, scene.name)).not.toBe(server);
        await lab.call('returnStopGrant', { ...grant, isCancelled: true });
        await note(id, 2);
      };
    },
    async check({ lab }) {
      const grant = { server: serverName('n1'), holder: 'another' };
      expect(await lab.call('takeStopGrant', { ...grant, until: localMs(Date.now() + 600_000) })).toBe('done');
      await lab.call('returnStopGrant', { ...grant, isCancelled: true });
    },
  },
  streamingMove: {
    async plan(scene) {
      const channel = `${scene.name}_NEW`;
      await publishMany(scene.old, channel, bodies.length, (number) => bodies[number - 1]!);
      await leaveDurable(scene.old, { channel, clientId: 'app', durable: 'C', lastSent: 1, unacknowledged: [1] });
      return () => moveChannel(scene);
    },
    resume: moveChannel,
    successor: '_NEW',
    result: ({ name }) => ({
      config: { subjects: [`${name}_NEW`], max_msgs: 1_000_000, max_bytes: expect.any(Number) as number },
    }),
  },
};

export async function leaderOf({ clusters }: HandoverLab, name: string): Promise<ServerName> {
  const led = async () =>
    ((await askApp(clusters.home, `STREAM.INFO.${name}`))['cluster'] as { leader?: string }).leader;
  return serverName(await waitFor(led, { what: `the leader of ${name}` }));
}
