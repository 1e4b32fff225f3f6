import { ExtData } from '@msgpack/msgpack';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { TopicName } from '#contract/contract.ts';
import type { JobRequest, JobUpdate } from '#domain/account/client-queries.ts';
import type { CommandKind, Outcome } from '#domain/actions/commands/command.ts';
import { roles, type Rights } from '#domain/session/access/roles.ts';
import { Codec, extension } from '#engine/codec.ts';
import { documentedKinds, documentedOperations, manualAllows, type DocumentedOperation } from '#testing/role-table.ts';
import { attempts, attemptWatch, refusalText, restoreIn, type Targets, type Visitor } from './operations.ts';

/** Asks for every operation and every kind of action and job, and says what the manual promises for each. */

type Answers = Record<string, string>;

function commands({ stream, consumer }: Targets): Record<CommandKind, object> {
  const [account = '', server, domain] = [stream.split('\n')[1], 'n1', ''];
  const config = '{"name":"new"}';
  return {
    streamStepDown: { stream, preferred: null },
    consumerStepDown: { consumer, preferred: null },
    streamPeerRemove: { stream, server },
    streamCreate: { account, domain, config },
    streamRestore: restoreIn(account),
    consumerCreate: { stream, config },
    streamUpdate: { stream, config },
    streamScale: { stream, replicas: 1 },
    consumerUpdate: { consumer, config },
    consumerPause: { consumer, until: null },
    consumerReset: { consumer, sequence: null },
    consumerUnpin: { consumer, group: 'group' },
    streamDelete: { stream },
    streamPurge: { stream, filter: null, upToSequence: null, keep: null },
    messageDelete: { stream, sequence: 1, erase: false },
    consumerDelete: { consumer },
    streamMove: { stream, from: server },
    streamCancelMove: { stream },
    clientNudge: { server, cid: 999_999 },
    clientClose: { server, cid: 999_999 },
    metaStepDown: { domain, preferred: null },
    metaRescue: { domain, checks: [] },
    serverReload: { server },
    serverRemove: { domain, target: { kind: 'server', name: server }, givenUp: { streams: 0, accounts: [] } },
    serverEvacuate: { domain, server },
  };
}

/** No state is like this, so an action that is let through is aborted just before it would be sent. */
const basis = { leader: null, members: [], asked: 'never' };

async function attemptAction(page: Visitor, command: object): Promise<string> {
  const planned = await page.request('planCommand', command);
  const ran = await page.request('runCommand', { command, basis });
  const ofPlan = planned.ok ? 'allowed' : refusalText(planned.error);
  const ofRun = ran.ok ? (ran.value as Outcome).kind.replace('aborted', 'allowed') : refusalText(ran.error);
  return ofPlan === ofRun ? ofPlan : `plan: ${ofPlan}, run: ${ofRun}`;
}

function jobs({ stream, bucket, store, object }: Targets): Record<JobRequest['kind'], object> {
  const emptyFile = new ExtData(extension.file, new Codec().encode([1, 0, 0]));
  return {
    keys: { stream: bucket, filter: '>' },
    watch: { account: stream.split('\n')[1], subject: 'unwatched', duration: 0 },
    download: { stream: store, entry: object, name: 'object' },
    backup: { stream, consumers: true, check: false },
    publishMany: { stream, subject: 'shared.series', body: '', headers: [], id: null, from: 1, count: 1, every: 0 },
    upload: { stream: store, name: 'empty', description: '', content: emptyFile },
    restore: { plan: { command: restoreIn(stream.split('\n')[1]!), basis }, files: [] },
  };
}

/** Waits for the job's end, so that it changes nothing later. */
async function attemptJob(page: Visitor, kind: string, args: object): Promise<string> {
  const started = await page.request('accountQuery', { name: 'startJob', args: { kind, args } });
  if (!started.ok) return refusalText(started.error);
  const job = (started.value as { value?: number }).value;
  if (job === undefined) return JSON.stringify(started.value);
  if (kind === 'keys') await page.value('accountQuery', { name: 'stopJob', args: job });
  const read = () => page.value<JobUpdate>('accountQuery', { name: 'readJob', args: { job, after: 0 } });
  await waitFor(async () => (await read()).end, { what: `the end of ${kind}` });
  return 'allowed';
}

/** `only`: which rows of the manual to ask for. */
export async function askForAll(page: Visitor, targets: Targets, only = (_row: string) => true): Promise<Answers> {
  const topics = documentedOperations().flatMap(({ operation }) => /^watch:(.+)/.exec(operation)?.[1] ?? []);
  type Attempt = readonly [string, () => Promise<string>];
  const all: readonly Attempt[] = [
    ...topics.map((topic): Attempt => [`watch:${topic}`, () => attemptWatch(page, topic as TopicName, targets)]),
    ...Object.entries(jobs(targets)).map(([kind, args]): Attempt => [
      `job:${kind}`,
      () => attemptJob(page, kind, args),
    ]),
    ...Object.entries(attempts(page, targets)),
    ...Object.entries(commands(targets)).map(([kind, fields]): Attempt => [
      `action:${kind}`,
      () => attemptAction(page, { ...fields, kind }),
    ]),
  ];
  const answers: Answers = {};
  for (const [row, attempt] of all) if (only(row)) answers[row] = await attempt();
  return answers;
}

/** These operations are attempted with one kind of action or job, and it is that kind's scope that counts. */
const attemptedAs: Answers = {
  planCommand: 'action:messageDelete',
  runCommand: 'action:messageDelete',
  startBulk: 'action:streamDelete',
  controlRun: 'action:streamDelete',
  'query:startJob': 'job:keys',
};
/** The manual says in words that these need the rights of other rows too. */
const alsoNeeded: Readonly<Record<string, readonly string[]>> = {
  startResend: ['query:message'],
  keepFailures: ['query:message', 'action:streamCreate'],
};
const notForFrames = ['listClusters', 'manageWalls', 'issueFrameTokens'];

export function manualAnswers(rights: Rights, way: 'frame' | 'person'): Answers {
  const kinds = (what: 'action' | 'job') =>
    documentedKinds(what).map((row) => [`${what}:${row.operation}`, row] as const);
  const rows = new Map<string, DocumentedOperation>([
    ...documentedOperations().map((row) => [row.operation, row] as const),
    ...kinds('action'),
    ...kinds('job'),
  ]);
  const answer = (name: string) => {
    const row = rows.get(attemptedAs[name] ?? name)!;
    if (name === 'metrics') return way === 'person' && manualAllows(rights, row) ? 'allowed' : 'needs viewer';
    if (way === 'frame' && notForFrames.includes(name)) return 'A frame token cannot be used for this.';
    const hasTheRest = (alsoNeeded[name] ?? []).every((other) => manualAllows(rights, rows.get(other)!));
    if (manualAllows(rights, row)) return hasTheRest ? 'allowed' : 'notAvailable';
    // A viewer is refused before it is known which action it asks for.
    const first = name.startsWith('action:') && rights.role === 'viewer' ? rows.get('runCommand')! : row;
    const needed = roles.find((role) => manualAllows({ ...rights, role }, first));
    return needed === undefined ? 'notAvailable' : `needs ${needed}`;
  };
  return Object.fromEntries([...rows.keys()].map((name) => [name, answer(name)]));
}

/** Whether a row's attempt names the targets' account. The others are the same for any targets. */
export function namesAccount(row: string): boolean {
  if (['query:readBackup', 'query:readJob', 'query:stopJob'].includes(row)) return false;
  return /^(query:|action:|job:|(plan|run)Command$|\w+(Failures|Resend)$|startBulk$|verifyReplicas$|clients$|issueFrameTokens$|watch:(consumers|raftLog)$)/.test(
    row,
  );
}

/** What the manual promises a tenant for another account: what its role lacks anyway, and else one refusal. */
export function foreignAnswers(own: Answers): Answers {
  const rows = Object.entries(own).filter(([row]) => namesAccount(row));
  const refusal = (row: string) =>
    row === 'issueFrameTokens' ? 'You can issue tokens only for your own account.' : 'notAvailable';
  return Object.fromEntries(rows.map(([row, answer]) => [row, answer === 'allowed' ? refusal(row) : answer]));
}
