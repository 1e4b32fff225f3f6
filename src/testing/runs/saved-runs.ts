/** How each kind of run that the service saves is started, and what it is to make of its stream. */
import { expect } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { bulkCommand, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { domainName, serverName, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { ResendSource } from '#domain/failures/resend.ts';
import type { Run, RunTask } from '#domain/runs/run.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { keyOf } from '#testing/handovers/conversion.ts';
import type { HandoverLab } from '#testing/handovers/lab.ts';
import { valueOf } from '#testing/nats-home.ts';

/** A stream with three messages on its name as the subject, and a consumer that has read none. */
export interface Scene {
  readonly lab: HandoverLab;
  readonly name: string;
  readonly stream: StreamKey;
  readonly leader: ServerName;
}

export interface SavedRunCase {
  readonly config?: object;
  /** Resolves with the function that starts the run. */
  readonly plan: (scene: Scene) => Promise<() => Promise<unknown>>;
  /** What a person does with the run once the service is back. By default they cancel it. */
  readonly resume?: (scene: Scene, run: Run) => Promise<unknown>;
  /** What differs afterwards. `null`: the stream is gone. */
  readonly result?: { readonly config?: object; readonly bodies?: readonly string[] } | null;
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

const resumeHandover = ({ lab }: Scene, { id }: Run) => lab.control(id, 'resume', true);

/** A move of such a stream has several steps, and temporary settings between them. */
const withDetour = { retention: 'interest', num_replicas: 1 };

type JobKind = 'upload' | 'download' | 'backup' | 'restore' | 'publishMany';

/** The compiler asks for each new kind here. A text says why a kind has no case. */
export const savedRunCases: Record<Exclude<RunTask['kind'], JobKind>, SavedRunCase | string> = {
  streamPurge: { plan: bulk(() => ({ kind: 'streamPurge' })), result: { bodies: [] } },
  streamDelete: { plan: bulk(() => ({ kind: 'streamDelete' })), result: null },
  streamStepDown: { plan: bulk(() => ({ kind: 'streamStepDown' })) },
  streamMove: { config: withDetour, plan: bulk(({ leader }) => ({ kind: 'streamMove', server: leader })) },
  streamScale: {
    config: withDetour,
    plan: bulk(() => ({ kind: 'streamScale', replicas: 3 })),
    result: { config: { num_replicas: 3 } },
  },
  streamPeerRemove: 'It needs a dead server, and is a bulk action with one request for each stream.',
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
  maintenance: 'It sends nothing itself. Its steps are the runs `leaders` and `evacuation`.',
  streamingMove: 'It needs NATS Streaming, which only the project `streaming` has.',
};

export async function leaderOf({ clusters }: HandoverLab, name: string): Promise<ServerName> {
  const led = async () =>
    ((await askApp(clusters.home, `STREAM.INFO.${name}`))['cluster'] as { leader?: string }).leader;
  return serverName(await waitFor(led, { what: `the leader of ${name}` }));
}
