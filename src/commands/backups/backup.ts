import { ArchiveCheck } from '#domain/backups/archive-check.ts';
import {
  backupJsonFile,
  backupName,
  dataFile,
  type BackupArgs,
  type BackupFault,
  type BackupReport,
} from '#domain/backups/backup.ts';
import { tarBlock, tarHeader, tarPadding } from '#domain/backups/tar.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import { maxBackupBytes, type FileSink, type SinkFault } from '#domain/base/files.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isHeld } from '#domain/handovers/consumers.ts';
import { apiSubject } from '#collect/jetstream/client.ts';
import { failureOf, refusalOf } from '#collect/jetstream/errors.ts';
import { ok, type Result } from '#lib/result.ts';
import { receiveSnapshot, type SnapshotFault } from '#transport/account-snapshot.ts';
import { subject as build, type Subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import { snapshotReply, type SnapshotResponse } from '#wire/ops/backup.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { withSink } from '#commands/account/file-sink.ts';
import type { JobStarter } from '#commands/account/jobs.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import { untilExpiry } from '#commands/account/until-expiry.ts';
import { isInHandover } from './unfit-backup.ts';

/**
 * Deadline for the first response (ms). A server responds within about 10 ms, but before 2.15 it first scans all its
 * data if a check is requested.
 */
const firstResponseDeadline: DurationMs = 10_000;
const checkedResponseDeadline: DurationMs = 30 * 60_000;
/** Chunk size in bytes, the same as the `nats` CLI requests. */
const chunkSize = 128 * 1024;

/** Downloads a stream as a single file. */
export function backupJob(
  deps: PipelineDeps,
  args: BackupArgs,
  page: QueryingPage,
): Result<JobStarter, AccountQueryError> {
  const { account, domain, name } = streamPlace(args.stream);
  const transport = ownConnection(deps, account);
  if (!transport.ok) return transport;
  const tokens = apiSubject(deps.apiPrefix(account, domain), ['STREAM', 'SNAPSHOT', name]);
  if (!tokens.ok) return tokens;
  return ok(({ signal, changed }) => {
    const backup = new Backup(backupName(name, new Date(deps.clock.now())), changed);
    return {
      report: () => ({ report: backup.report }),
      run: () =>
        untilExpiry(transport.value, () =>
          withSink(page, { stream: args.stream, entry: null }, (sink) =>
            backup.run(transport.value, deps.clock, build(...tokens.value), args, sink, signal),
          ),
        ),
      link: transport.value,
    };
  });
}

class Backup {
  #report: BackupReport;
  readonly #check = new ArchiveCheck();
  #begun: SnapshotResponse | null = null;
  /** Why the snapshot request was rejected. */
  #refusal: AccountQueryError | null = null;
  #sinkFault: SinkFault | null = null;

  constructor(
    name: string,
    private readonly changed: () => void,
  ) {
    this.#report = {
      ...{ kind: 'backup', stage: 'asking', bytes: 0, unpacked: 0, holding: null, contents: null, fault: null },
      ...{ name, content: null },
    };
  }

  get report(): BackupReport {
    return this.#report;
  }

  async run(
    transport: Transport,
    clock: PipelineDeps['clock'],
    subject: Subject,
    { consumers, check }: BackupArgs,
    sink: FileSink,
    signal: AbortSignal,
  ): Promise<AccountQueryError | 'done'> {
    const received = await receiveSnapshot(
      transport,
      clock,
      {
        subject,
        body: (deliverTo) =>
          JSON.stringify({
            deliver_subject: deliverTo,
            chunk_size: chunkSize,
            ...(consumers ? {} : { no_consumers: true }),
            ...(check ? { jsck: true } : {}),
          }),
        firstResponseMs: check ? checkedResponseDeadline : firstResponseDeadline,
        begun: ({ payload }) => this.#begin(payload),
        chunk: (bytes) => this.#take(bytes, sink),
      },
      signal,
    );
    // The end of the data can overtake the verdict on its last chunks.
    if (this.#report.bytes > maxBackupBytes) return { kind: 'tooLarge', limitBytes: maxBackupBytes };
    if (this.#sinkFault !== null) return this.#fault(this.#sinkFault);
    if (this.#isInHandover()) return this.#fault('inHandover');
    if (!received.ok) return this.#failed(received.error);
    if (received.value === null || this.#begun === null) return this.#refusal ?? { kind: 'unreadable' };
    const contents = this.#check.end();
    if (!contents.ok) return this.#fault(contents.error);
    const { bytes } = this.#report;
    // A fault of this write is reported by `finish`.
    await sink.write(new Uint8Array(tarPadding(bytes) + 2 * tarBlock));
    const file = await sink.finish(tarHead(this.#begun.description, bytes, clock.now()));
    if (!file.ok) return this.#fault(file.error);
    this.#update({ stage: 'done', contents: contents.value, content: file.value });
    return 'done';
  }

  #begin(payload: Uint8Array): boolean {
    const answer = snapshotReply.read(payload);
    if (!answer.ok) {
      this.#refusal = refusalOf(answer.error);
      return false;
    }
    this.#begun = answer.value;
    this.#update({ stage: 'receiving', holding: answer.value.holding });
    return !this.#isInHandover();
  }

  #isInHandover(): boolean {
    if (this.#begun === null) return false;
    return isInHandover(this.#begun.settings) || this.#check.consumers.some((settings) => isHeld({ settings }));
  }

  async #take(bytes: Uint8Array, sink: FileSink): Promise<boolean> {
    const isReadable = this.#check.push(bytes);
    const received = this.#report.bytes + bytes.byteLength;
    this.#update({ bytes: received, unpacked: this.#check.unpacked });
    if (!isReadable || received > maxBackupBytes) return false;
    const written = await sink.write(bytes);
    if (!written.ok) this.#sinkFault = written.error;
    return written.ok;
  }

  #failed(fault: SnapshotFault): AccountQueryError {
    if (fault.code === 'gap' || fault.code === 'stalled') return this.#fault(fault.code);
    if (fault.code === 'ended') return { kind: 'refused', code: null, description: withoutPaths(fault.text) };
    if (fault.code !== 'unwanted') return failureOf(fault);
    const contents = this.#check.end();
    return this.#fault(contents.ok ? 'damaged' : contents.error);
  }

  #fault(fault: BackupFault): AccountQueryError {
    this.#update({ fault });
    return { kind: 'unreadable' };
  }

  #update(part: Partial<BackupReport>): void {
    this.#report = { ...this.#report, ...part };
    this.changed();
  }
}

/** Both files of a backup are packed into one tar. This is all that precedes the data. */
function tarHead(description: string, dataSize: number, now: number): Uint8Array<ArrayBuffer> {
  const text = new TextEncoder().encode(description);
  const seconds = now / 1000;
  const head = new Uint8Array(2 * tarBlock + text.byteLength + tarPadding(text.byteLength));
  head.set(tarHeader(backupJsonFile, text.byteLength, seconds));
  head.set(text, tarBlock);
  head.set(tarHeader(dataFile, dataSize, seconds), head.byteLength - tarBlock);
  return head;
}
