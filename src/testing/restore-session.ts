import type { Msg, NatsConnection } from 'nats.ws';
import { backupJsonFile, dataFile, type ChosenFile, type RestoreReport } from '#domain/backups/backup.ts';
import type { JobEnd } from '#domain/account/client-queries.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import type { CommandFactory } from '#engine/deps.ts';
import { err, type Result } from '#lib/result.ts';
import type { Reply, Transport, TransportError } from '#transport/transport.ts';
import { recordedBackup, tarOf } from './backups.ts';
import { commandSession, replyOf, type CommandSessionOptions } from './command-session.ts';
import { FakeLink } from './fakes/fake-link.ts';
import { addStream, streamId, type ScriptedStream } from './scripted-server/cluster.ts';

type RestoreRequestResult = Result<Reply, TransportError>;
/** `null`: no response. */
type RestoreChunkReply = Uint8Array | 'nobody' | null;

/** The servers' responses to each step of a restore. */
interface RestoreScript {
  request: () => RestoreRequestResult;
  /** Response to a data chunk, numbered from 1. */
  piece: (number: number) => RestoreChunkReply;
  /** Response to the end of the data. */
  end: () => RestoreChunkReply;
  /** Response to deleting the partial stream. */
  remove: () => RestoreRequestResult;
  /** The meta group keeps the name without a stream: it is listed, but no server responds for it. */
  isKept: boolean;
  /** Response to listing stream names from an offset; `null`: the actual names. */
  names: ((offset: number) => RestoreRequestResult) | null;
  /** Response of the audit stream. */
  audit: () => RestoreRequestResult;
}

export const emptyPayload = new Uint8Array();
export const jsonPayload = (json: unknown) => new TextEncoder().encode(JSON.stringify(json));
export const refusal = (code: number, description: string) => ({ error: { code: 400, err_code: code, description } });
const offsetIn = (body: string) => (JSON.parse(body || '{}') as { readonly offset?: number }).offset ?? 0;
export const lost: RestoreRequestResult = err({ code: 'timeout' });

const { reply, data } = recordedBackup('2.15.1');
/** The time of the backup's last message. */
export const newest = Date.parse('2026-11-21T19:26:41.171Z');

/** A backup made by a 2.15.1 server: ten messages from 2 to 12, and one consumer. */
export function chosenBackup(packed: Uint8Array = data): ChosenFile {
  const tar = tarOf({ [backupJsonFile]: jsonPayload(reply), [dataFile]: packed });
  return { name: 'SHELF.tar', content: new Blob([tar]) };
}

/** Restores the stream under its original name into the account APP. */
export const restoreOf: Extract<Command, { kind: 'streamRestore' }> = {
  kind: 'streamRestore',
  account: accountId('APP'),
  domain: domainName(''),
  config: JSON.stringify((reply as { readonly config: unknown }).config),
  original: 'SHELF',
  state: JSON.stringify((reply as { readonly state: unknown }).state),
  holding: { messages: 10, bytes: 12_496, firstSeq: 2, lastSeq: 12, consumers: 1 },
};

type Deps = Parameters<CommandFactory>[0];
/**
 * Starts a restore; `changed` is called on each progress report. Passed in by the tests, because only `commands` may
 * import it.
 */
export type BeginRestore = (
  deps: Deps,
  order: { readonly transport: Transport; readonly plan: Plan; readonly files: readonly ChosenFile[] },
  changed: (report: RestoreReport) => void,
) => { readonly stop: () => void; readonly ended: Promise<JobEnd> };

/** A restore on a simulated cluster that follows a script. The data is sent in nine chunks of up to 100 bytes. */
export async function restoreSession(createCommands: CommandFactory, options: CommandSessionOptions = {}) {
  const given: Deps[] = [];
  const session = await commandSession((deps) => {
    given.push(deps);
    return createCommands(deps);
  }, options);
  const { cluster, clock, transport, changes } = session;
  const made = given.at(0);
  if (made === undefined) throw new Error('no commands were made');
  const deps: Deps = made;
  const script: RestoreScript = {
    request: () => replyOf({ deliver_subject: '$JS.SNAPSHOT.RESTORE.SHELF.x' }),
    piece: () => emptyPayload,
    end: () => {
      stand();
      return jsonPayload({ config: {}, state: {} });
    },
    remove: () => {
      const isThere = cluster.streams.delete(streamId('APP', 'SHELF')) || script.isKept;
      script.isKept = false;
      return replyOf(isThere ? { success: true } : refusal(10_059, 'stream not found'));
    },
    isKept: false,
    names: null,
    audit: () => replyOf({ stream: 'AUDIT', seq: 1 }),
  };

  /**
   * Adds the stream as a full or partial restore left it. With `change`, it can be another client's stream with
   * different messages.
   */
  function stand(change: Partial<ScriptedStream> = {}): ScriptedStream {
    const { config } = reply as { readonly config: Readonly<Record<string, unknown>> };
    const stream = addStream(cluster, 'APP', 'SHELF', ['n1'], { consumers: ['reader'], config });
    return Object.assign(stream, { firstSeq: 2, lastSeq: 12, lastTime: newest, gone: new Set([7]) }, change);
  }

  const reported = new Set<(message: Msg) => void>();
  const sent: { readonly number: number; readonly size: number }[] = [];
  const native = {
    publish(_to: string, bytes: Uint8Array, { reply: inbox }: { readonly reply: string }) {
      const number = Number(inbox.slice(inbox.lastIndexOf('.') + 1));
      sent.push({ number, size: bytes.length });
      // The response arrives after the call returns.
      clock.after(1, () => {
        if (transport.state !== 'live') return;
        const word = number === 0 ? script.end() : script.piece(number);
        if (word === null) return;
        const message = word === 'nobody' ? { data: emptyPayload, headers: { code: 503 } } : { data: word };
        reported.forEach((tell) => tell({ subject: inbox, ...message } as unknown as Msg));
      });
    },
    subscribe(_inbox: string, { callback }: { readonly callback: (error: null, message: Msg) => void }) {
      const tell = (message: Msg) => callback(null, message);
      reported.add(tell);
      return { isClosed: () => false, unsubscribe: () => reported.delete(tell) };
    },
    isClosed: () => false,
  } as unknown as NatsConnection;
  const link = new FakeLink();
  Object.defineProperties(link, { native: { value: native }, maxPayload: { value: 100 } });
  Object.defineProperty(transport, 'link', { value: link });

  const request = transport.request.bind(transport);
  transport.request = async (subject, body, how) => {
    if (transport.state !== 'live') return err({ code: 'notLive', state: transport.state });
    const answer = request(subject, body, how);
    if (subject.endsWith('.STREAM.NAMES') && script.names !== null) return script.names(offsetIn(body));
    if (!script.isKept) return answer;
    if (subject.endsWith('.STREAM.INFO.SHELF')) return (await wait(how.deadlineMs), lost);
    return subject.endsWith('.STREAM.NAMES') ? replyOf({ total: 1, streams: ['SHELF'] }) : answer;
  };
  transport.sendChange = (subject) => {
    if (transport.state !== 'live') return Promise.resolve(err({ code: 'notLive', state: transport.state }));
    if (subject.startsWith('audit.')) return Promise.resolve(script.audit());
    changes.push(subject);
    return Promise.resolve(subject.includes('.RESTORE.') ? script.request() : script.remove());
  };
  const wait = (ms: number) => new Promise<void>((resolve) => void clock.after(ms, resolve));

  /** Drops the connection, and optionally restores it after this many milliseconds. */
  function lose(backAfter: number | null = null): void {
    transport.setState('reconnecting');
    if (backAfter !== null) clock.after(backAfter, () => transport.setState('live'));
  }

  /** Awaits a promise while advancing the clock. */
  async function settled<T>(promise: Promise<T>): Promise<T> {
    const state = { isOver: false };
    const over = promise.finally(() => (state.isOver = true));
    while (!state.isOver) await clock.advance(50);
    return over;
  }

  /** Plans the restore and runs it to completion. `at` is called at each new stage. */
  async function run(
    begin: BeginRestore,
    files: readonly ChosenFile[] = [chosenBackup()],
    at: (stage: RestoreReport['stage'], stop: () => void) => void = () => undefined,
  ) {
    const reports: RestoreReport[] = [];
    const plan = await settled(session.plan(restoreOf));
    const begun = begin(deps, { transport, plan, files }, (report) => {
      const isNew = reports.at(-1)?.stage !== report.stage;
      reports.push(report);
      if (isNew) at(report.stage, () => begun.stop());
    });
    const end = await settled(begun.ended);
    const report = reports.at(-1);
    if (report === undefined) throw new Error('nothing was said of it');
    return { report, stages: [...new Set(reports.map(({ stage }) => stage))], end };
  }

  /** The mutating requests, without the account prefix. */
  const asked = () => changes.map((subject) => subject.replace('APP.$JS.API.STREAM.', ''));
  const isThere = () => cluster.streams.has(streamId('APP', 'SHELF'));
  return { ...session, deps, script, stand, lose, settled, run, asked, sent, isThere };
}
