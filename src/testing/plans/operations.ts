/** The contract's operations that change something without being one action, each as a person plans and confirms it. */
import { expect } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { Operation } from '#contract/contract.ts';
import type { RunStart } from '#contract/features/runs.ts';
import type { JobRequest } from '#domain/account/client-queries.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { bulkCommand, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { serverName } from '#domain/base/ids.ts';
import { phaseOfRun } from '#domain/runs/run.ts';
import type { Result } from '#lib/result.ts';
import { ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { valueOf } from '#testing/nats-home.ts';
import { account, domain } from './case.ts';
import { item, type Contents, type Layout } from './contents.ts';

/** What Conclave has said. `open`: that it does not know, or has done a part. */
export type Claim = 'done' | 'notSent' | 'open';

export interface Confirmable {
  /** The bodies that the person has agreed to remove, and to add. A number: all of this stream, if they are no more. */
  readonly removes?: readonly string[] | number;
  readonly adds?: readonly string[];
  readonly confirm: () => Promise<Claim>;
}

export interface OperationCase {
  readonly layout: Layout;
  /** `seen`: the bodies when the person looks. */
  readonly plan: (client: ClientPage, contents: Contents, seen: readonly string[]) => Promise<Confirmable>;
  /** The plan has started it, so the intruder comes between two of its steps. */
  readonly isUnderWay?: true;
  /** It concerns a whole server, or only one can be under way, so it comes after the others. */
  readonly isAlone?: true;
}

const bytesOf = (text: string) => new TextEncoder().encode(text);
const mover = serverName('n3');

function claimOf(answer: Result<unknown, AccountQueryError>): Claim {
  if (answer.ok) return 'done';
  return ['outcomeUnknown', 'silent', 'connectionLost'].includes(answer.error.kind) ? 'open' : 'notSent';
}

/** A page runs only a few jobs at a time. */
async function startJob({ value }: ClientPage, request: JobRequest) {
  const job = await waitFor(() => value('startJob', request), { what: `room for ${request.kind}` });
  return async (): Promise<Claim> => {
    const { end, report } = await follow(value, job, ended);
    if (report.kind === 'publishMany' && report.sent > 0) return report.stored === report.count ? 'done' : 'open';
    return end?.kind === 'failed' ? claimOf({ ok: false, error: end.failure }) : 'done';
  };
}

async function endOfRun({ page }: ClientPage, id: string): Promise<Claim> {
  const watched = page.watch('runs', { run: id });
  const [run] = await watched.until(([one]) => one !== undefined && phaseOfRun(one) !== 'active', id, 120_000);
  watched.end();
  return run!.state === 'done' ? 'done' : 'open';
}

/** Only a few runs can be active at a time. */
async function toEnd(client: ClientPage, start: () => Promise<Result<RunStart, unknown>>): Promise<Claim> {
  const started = async () => valueOf(valueOf(await start()));
  return endOfRun(client, await waitFor(started, { what: 'room for a run', timeoutMs: 120_000 }));
}

function allowed({ page }: ClientPage, command: Command) {
  const plan = async () => {
    const made = valueOf(await page.call('planCommand', command));
    expect(made.permit).toEqual({ kind: 'allowed' });
    return made;
  };
  return waitFor(plan, { what: `a plan of ${command.kind}` });
}

const bulk = (action: BulkAction): OperationCase => ({
  layout: 'stream',
  async plan(client, { keys: { stream } }, seen) {
    const { basis, removes, seen: identity } = await allowed(client, bulkCommand(action, stream));
    const request = { action, streams: [{ stream, basis, removes, seen: identity }], resumes: null };
    return {
      removes: action.kind === 'streamDelete' ? Infinity : action.kind === 'streamPurge' ? seen : [],
      confirm: () => toEnd(client, () => client.page.call('startBulk', request)),
    };
  },
});

const keyWrite = (kind: 'put' | 'delete' | 'purge'): OperationCase => ({
  layout: 'bucket',
  async plan({ ask, value }, { keys: { stream } }, seen) {
    const [{ revision, at } = expect.unreachable()] = await value('keyHistory', { stream, key: item });
    const write = kind === 'put' ? { kind, revision, value: bytesOf('new') } : { kind, revision };
    const confirm = async () => claimOf(await ask('keyWrite', { stream, key: item, write, seenAt: at }));
    return { removes: seen, adds: kind === 'put' ? ['new'] : [], confirm };
  },
});

async function objectIn({ value }: ClientPage, { keys: { stream } }: Contents) {
  return { stream, ...((await value('objectList', { stream })).objects[0] ?? expect.unreachable()) };
}

const publish = (isRollup: boolean): OperationCase => ({
  layout: 'stream',
  async plan({ ask, value }, { name, keys: { stream } }, seen) {
    const message = { subject: `${name}.a`, headers: isRollup ? ([['Nats-Rollup', 'sub']] as const) : [] };
    const plan = isRollup ? await value('rollupPlan', { stream, ...message }) : null;
    const conditions = { id: null, lastSequence: null, lastSubjectSequence: null, ttl: null };
    const publication = { ...message, ...conditions, body: bytesOf('new') };
    const args = { stream, publication, ...(plan && { rollup: { basis: plan.basis, atMost: plan.messages } }) };
    return {
      removes: isRollup ? seen.length : [],
      adds: ['new'],
      confirm: async () => claimOf(await ask('publish', args)),
    };
  },
});

type Start = () => Promise<() => Promise<Claim>>;

/** Once before the work begins, and once after its first message has arrived. */
function beforeAndDuring(plan: (...args: Parameters<OperationCase['plan']>) => Promise<[readonly string[], Start]>) {
  const caseOf = (isUnderWay: boolean): OperationCase => ({
    layout: 'stream',
    ...(isUnderWay && { isUnderWay }),
    async plan(client, contents, seen) {
      const [adds, start] = await plan(client, contents, seen);
      if (!isUnderWay) return { adds, confirm: async () => (await start())() };
      const confirm = await start();
      await waitFor(async () => (await contents.bodies()).length > seen.length, { what: 'the first message' });
      return { adds, confirm };
    },
  });
  return { before: caseOf(false), during: caseOf(true) };
}

const series = beforeAndDuring((client, { name, keys: { stream } }) => {
  const args = {
    stream,
    subject: `${name}.a`,
    body: 'new {{n}}',
    headers: [],
    id: null,
    from: 1,
    count: 6,
    every: 500,
  };
  const adds = Array.from({ length: args.count }, (_, at) => `new ${at + 1}`);
  return Promise.resolve([adds, () => startJob(client, { kind: 'publishMany', args })]);
});

const replay = beforeAndDuring(async (client, { name, keys: { stream } }, seen) => {
  const range = { stream, from: 1, to: seen.length, filter: '', only: null };
  const source = { kind: 'replay', ...range, target: { kind: 'original' } } as const;
  const request = { draft: name, source, choices: { isDirect: false, removesOriginals: false, rate: 2 } };
  const ready = async () => {
    const planning = valueOf(await client.page.call('planResend', request));
    return planning.kind === 'ready' && planning.plan.messages === seen.length ? planning.plan : null;
  };
  const { basis } = await waitFor(ready, { what: `a replay of ${name}` });
  const start = async () => {
    const started = valueOf(await client.page.call('startResend', { ...request, basis }));
    return async () => (started.ok ? endOfRun(client, started.value) : 'notSent');
  };
  return [seen, start];
});

/** For a run that is to leave every message where it is. */
const run = (start: (client: ClientPage, contents: Contents) => Promise<Claim>): OperationCase => ({
  layout: 'stream',
  isAlone: true,
  plan: (client, contents) => Promise.resolve({ confirm: () => start(client, contents) }),
});

/** By operation, and then by what is asked of it. */
export const operationCases = {
  startBulk: {
    purge: bulk({ kind: 'streamPurge' }),
    delete: bulk({ kind: 'streamDelete' }),
    stepDown: bulk({ kind: 'streamStepDown' }),
    scale: bulk({ kind: 'streamScale', replicas: 2 }),
    move: bulk({ kind: 'streamMove', server: mover }),
  },
  'query:keyWrite': { put: keyWrite('put'), delete: keyWrite('delete'), purge: keyWrite('purge') },
  'query:objectDelete': {
    object: {
      layout: 'store',
      async plan(client, contents, seen) {
        const { stream, entry, revision, modified } = await objectIn(client, contents);
        const confirm = async () => claimOf(await client.ask('objectDelete', { stream, entry, revision, modified }));
        return { removes: seen, confirm };
      },
    },
  },
  'query:removeOwnerless': {
    none: {
      layout: 'store',
      plan: ({ ask }, { keys: { stream } }) =>
        Promise.resolve({ confirm: async () => claimOf(await ask('removeOwnerless', { stream })) }),
    },
  },
  'query:startJob': {
    upload: {
      layout: 'store',
      async plan(client, contents, seen) {
        const { stream, revision: replaces, modified } = await objectIn(client, contents);
        const args = { stream, name: item, description: '', content: new Blob(['new']), replaces, modified };
        const confirm = async () => (await startJob(client, { kind: 'upload', args }))();
        return { removes: seen, adds: ['new'], confirm };
      },
    },
    series: series.before,
    'series under way': series.during,
  },
  'query:publish': { message: publish(false), rollup: publish(true) },
  'query:request': {
    stored: {
      layout: 'stream',
      plan({ ask }, { name }) {
        const args = { account, subject: `${name}.a`, headers: [], body: bytesOf('new'), wait: 5000 };
        const confirm = async () => {
          const answer = await ask('request', args);
          return answer.ok && answer.value.kind !== 'reply' ? 'open' : claimOf(answer);
        };
        return Promise.resolve({ adds: ['new'], confirm });
      },
    },
  },
  'query:fetchNext': {
    queue: {
      layout: 'queue',
      plan: ({ ask }, { keys: { consumer } }) =>
        Promise.resolve({
          confirm: async () => claimOf(await ask('fetchNext', { consumer, batch: 2, wait: 0, group: null })),
        }),
    },
  },
  'query:settle': {
    queue: {
      layout: 'queue',
      async plan({ ask, value }, { keys: { consumer } }, seen) {
        const next = async () =>
          (await value('fetchNext', { consumer, batch: 1, wait: 1000, group: null })).deliveries[0];
        const { reply } = await waitFor(next, { what: 'a delivery' });
        const args = { consumer, reply: reply!, verdict: { kind: 'acknowledge' } } as const;
        return { removes: seen.slice(0, 1), confirm: async () => claimOf(await ask('settle', args)) };
      },
    },
  },
  startResend: { replay: replay.before, 'replay under way': replay.during },
  verifyReplicas: {
    leaders: run((client, { keys: { stream } }) =>
      toEnd(client, () => client.page.call('verifyReplicas', { streams: [stream], movesLeaders: true, resumes: null })),
    ),
  },
  moveLeaders: {
    one: run(async (client, { keys: { stream } }) => {
      const command = { kind: 'streamStepDown', stream, preferred: null } as const;
      const from = valueOf(await client.page.call('planCommand', command)).basis.leader ?? mover;
      return toEnd(client, () => client.page.call('moveLeaders', { server: null, steps: [{ command, from }] }));
    }),
  },
  spreadReplicas: {
    one: run((client, { keys: { stream } }) =>
      toEnd(client, () => client.page.call('spreadReplicas', { moves: [{ stream, from: mover }] })),
    ),
  },
  evacuate: {
    paced: run(async ({ page }) => {
      if (valueOf(await page.call('evacuate', { kind: 'start', server: mover, domain, pace: 'paced' })))
        return 'notSent';
      const watched = page.watch('evacuation');
      const [last] = await watched.until(([one]) => one?.state.kind !== 'running', 'the evacuation', 180_000);
      watched.end();
      return last?.state.kind === 'ended' ? 'done' : 'open';
    }),
  },
} satisfies Partial<Record<Operation, Readonly<Record<string, OperationCase>>>>;
