import { ArchiveCheck } from '../../domain/account/backup/archive-check';
import {
  backupJsonFile,
  backupName,
  dataFile,
  maxBackupBytes,
  type BackupArgs,
  type BackupFault,
  type BackupReport,
} from '../../domain/account/backup/backup';
import { tarBlock, tarHeader, tarPadding } from '../../domain/account/backup/tar';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { withoutPaths } from '../../domain/actions/commands/without-paths';
import { streamPlace } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import { err, ok, type Result } from '../../lib/result';
import { receiveSnapshot, type SnapshotFault } from '../../transport/account-snapshot';
import { isToken, subject as build, type Subject } from '../../transport/subject';
import type { Transport } from '../../transport/transport';
import { snapshotReply, type SnapshotResponse } from '../../wire/ops/backup';
import type { PipelineDeps } from '../deps';
import { failureOf, refusalOf } from './api-request';
import type { JobStarter } from './jobs';
import { ownConnection } from './own-connection';

/**
 * Deadline for the first response (ms). A server responds within about 10 ms, but before 2.15 it first scans all its
 * data if a check is requested.
 */
const firstResponseDeadline: DurationMs = 10_000;
const checkedResponseDeadline: DurationMs = 30 * 60_000;
/** Chunk size in bytes, the same as the `nats` CLI requests. */
const chunkSize = 128 * 1024;
/** Bytes buffered in memory before they are handed to the browser as a Blob. */
const partSize = 8 * 1024 * 1024;

/** Downloads a stream as a single file. */
export function backupJob(deps: PipelineDeps, args: BackupArgs): Result<JobStarter, AccountQueryFailure> {
  const { account, domain, name } = streamPlace(args.stream);
  const transport = ownConnection(deps, account);
  if (!transport.ok) return transport;
  const prefix = deps.apiPrefix(account, domain);
  if (prefix === null) return err({ kind: 'noAccess' });
  const tokens = [...prefix, 'STREAM', 'SNAPSHOT', name];
  if (!tokens.every(isToken)) return err({ kind: 'unsendable' });
  return ok(({ signal, changed }) => {
    const backup = new Backup(backupName(name, new Date(deps.clock.now())), changed);
    return {
      report: () => ({ report: backup.report }),
      run: () => backup.run(transport.value, deps.clock, build(...tokens), args, signal),
      link: transport.value,
    };
  });
}

class Backup {
  #report: BackupReport;
  readonly #check = new ArchiveCheck();
  readonly #parts: Blob[] = [];
  #part: Uint8Array<ArrayBuffer>[] = [];
  #partSize = 0;
  #begun: SnapshotResponse | null = null;
  /** Why the snapshot request was rejected. */
  #refusal: AccountQueryFailure | null = null;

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
    signal: AbortSignal,
  ): Promise<AccountQueryFailure | null> {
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
        chunk: (bytes) => this.#take(bytes),
      },
      signal,
    );
    if (!received.ok) return this.#failed(received.error);
    if (received.value === null || this.#begun === null) return this.#refusal ?? { kind: 'unreadable' };
    const contents = this.#check.end();
    if (!contents.ok) return this.#fault(contents.error);
    this.#keep();
    const content = fileOf(this.#begun.description, new Blob(this.#parts), clock.now());
    this.#update({ stage: 'done', contents: contents.value, content });
    return null;
  }

  #begin(payload: Uint8Array): boolean {
    const answer = snapshotReply.read(payload);
    if (!answer.ok) {
      this.#refusal = refusalOf(answer.error);
      return false;
    }
    this.#begun = answer.value;
    this.#update({ stage: 'receiving', holding: answer.value.holding });
    return true;
  }

  #take(bytes: Uint8Array): boolean {
    // Copies the bytes so that the rest of the socket's buffer is not retained.
    this.#part.push(new Uint8Array(bytes));
    this.#partSize += bytes.byteLength;
    if (this.#partSize >= partSize) this.#keep();
    const isReadable = this.#check.push(bytes);
    const received = this.#report.bytes + bytes.byteLength;
    this.#update({ bytes: received, unpacked: this.#check.unpacked });
    return isReadable && received <= maxBackupBytes;
  }

  #keep(): void {
    if (this.#part.length > 0) this.#parts.push(new Blob(this.#part));
    this.#part = [];
    this.#partSize = 0;
  }

  #failed(fault: SnapshotFault): AccountQueryFailure {
    if (fault.code === 'gap' || fault.code === 'stalled') return this.#fault(fault.code);
    if (fault.code === 'ended') return { kind: 'refused', code: null, description: withoutPaths(fault.text) };
    if (fault.code !== 'unwanted') return failureOf(fault);
    if (this.#report.bytes > maxBackupBytes) return { kind: 'tooLarge', limitBytes: maxBackupBytes };
    const contents = this.#check.end();
    return this.#fault(contents.ok ? 'damaged' : contents.error);
  }

  #fault(fault: BackupFault): AccountQueryFailure {
    this.#update({ fault });
    return { kind: 'unreadable' };
  }

  #update(part: Partial<BackupReport>): void {
    this.#report = { ...this.#report, ...part };
    this.changed();
  }
}

/** Packs both files of a backup into one tar. */
function fileOf(description: string, data: Blob, now: number): Blob {
  const text = new TextEncoder().encode(description);
  const seconds = now / 1000;
  return new Blob(
    [
      tarHeader(backupJsonFile, text.byteLength, seconds),
      text,
      new Uint8Array(tarPadding(text.byteLength)),
      tarHeader(dataFile, data.size, seconds),
      data,
      new Uint8Array(tarPadding(data.size) + 2 * tarBlock),
    ],
    { type: 'application/x-tar' },
  );
}
