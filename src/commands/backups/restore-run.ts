import type { ArchiveContents } from '#domain/backups/archive-reader.ts';
import type { BackupFault, ChosenFile, RestoreReport } from '#domain/backups/backup.ts';
import type { RestoreCommand } from '#domain/backups/restore-draft.ts';
import { restoredStream } from '#domain/backups/restore-leftovers.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { ConfirmedPlan, Outcome } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { StreamTotals } from '#domain/actions/commands/stream-totals.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import type { FileSource } from '#domain/base/files.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { RestoreUploadFault } from '#transport/account-restore.ts';
import type { Transport } from '#transport/transport.ts';
import { restoreReply } from '#wire/ops/backup.ts';
import { streamReply } from '#wire/ops/change.ts';
import { streamInfoReply } from '#wire/ops/stream-info.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { AdmittedAction } from '#commands/interlock/action.ts';
import { runAudited } from '#commands/interlock/audited.ts';
import { planNow } from '#commands/plan.ts';
import { serverTime } from '#commands/preflight.ts';
import { failed, outcomeIfUnsent, runCommand } from '#commands/run.ts';
import { streamClient } from '#commands/stream-client.ts';
import { checkData, openBackup, type BackupFile } from './backup-file.ts';
import { removeRestoreLeftovers } from './restore-leftovers.ts';
import { whileRestoring } from './restore-lock.ts';
import { restoreRefusal } from './unfit-backup.ts';

export interface RestoreRunRequest {
  readonly transport: Transport;
  /** The plan as confirmed by the user. */
  readonly plan: ConfirmedPlan;
  readonly command: RestoreCommand;
  readonly files: readonly ChosenFile[];
}

/** A new group first has to elect the leader that responds (ms). */
const replyDeadline: DurationMs = 15_000;

/** One restore: validates the whole file, sends it and verifies the result. */
export class RestoreRun {
  #report: RestoreReport;
  /** The server is waiting for data, or has it. */
  #isAccepted = false;
  /** The server has all the data. Stopping no longer has any effect. */
  #isComplete = false;

  constructor(
    private readonly deps: PipelineDeps,
    private readonly order: RestoreRunRequest,
    private readonly changed: () => void,
    private readonly signal: AbortSignal,
  ) {
    this.#report = {
      kind: 'restore',
      stream: restoredStream(order.command),
      stage: 'checking',
      bytes: 0,
      size: 0,
      expected: null,
      found: null,
      fault: null,
      outcome: null,
      left: null,
    };
  }

  get report(): RestoreReport {
    return this.#report;
  }

  /** Holds a lock so that other pages can see that the restore is running. */
  run(): Promise<AccountQueryError | null> {
    return whileRestoring(this.deps, this.#report.stream, () => this.#run());
  }

  async #run(): Promise<AccountQueryError | null> {
    const file = await openBackup(this.order.files);
    if (!file.ok) return this.#unusable(file.error);
    this.#update({ size: file.value.data.size });
    const onProgress = (bytes: number) => this.#update({ bytes });
    const contents = await checkData(file.value.data, this.signal, onProgress);
    if (!contents.ok) return this.#unusable(contents.error);
    if (contents.value === null) return null;
    const { consumerSettings } = contents.value;
    const newest = file.value.description.lastTime;
    const begun = await serverTime(this.deps);
    const command = { ...this.order.command, holding: expectedOf(file.value, contents.value), begun, newest };
    this.#update({ expected: command.holding });
    const refusal = () => restoreRefusal(this.deps.model(), command, consumerSettings);
    const outcome = await this.#send({ ...this.order.plan, command }, file.value.data, refusal);
    this.#update({ outcome });
    const isBroken = outcome.kind === 'failed' || !this.#isComplete;
    if (outcome.kind !== 'verified' && this.#isAccepted && isBroken) {
      this.#update({ stage: 'removing' });
      const end = { hasAnswered: outcome.kind === 'failed', newest };
      this.#update({ left: await removeRestoreLeftovers(this.deps, command, end) });
    } else if (this.#isComplete) this.#update({ found: await this.#found() });
    this.#update({ stage: 'done' });
    return null;
  }

  /** Goes through the action pipeline: replanned, audited, sent once, verified. */
  async #send(confirmed: ConfirmedPlan, data: FileSource, refusal: () => RefusalReason | null): Promise<Outcome> {
    const isCancelled = () => this.signal.aborted && !this.#isComplete;
    const deliver = async (admitted: AdmittedAction): Promise<Outcome | null> => {
      const reason = refusal();
      return reason === null ? this.#deliver(admitted, data) : { kind: 'aborted', reason };
    };
    const plan = await planNow(this.deps, confirmed.command);
    return runAudited(this.deps, plan, (deps) => runCommand(deps, confirmed, isCancelled, deliver));
  }

  async #deliver({ send, sender }: AdmittedAction, data: FileSource): Promise<Outcome | null> {
    const answer = await send(replyDeadline);
    if (!answer.ok) {
      const outcome = outcomeIfUnsent(answer.error);
      this.#isAccepted = outcome === null;
      // The request was sent, but there is no subject to send the data to.
      return outcome ?? { kind: 'notVerified', reason: 'timeout' };
    }
    const reply = restoreReply.read(answer.value.payload);
    if (!reply.ok && reply.error.kind === 'refused') return failed(reply.error.refusal);
    this.#isAccepted = true;
    if (!reply.ok) return { kind: 'notVerified', reason: 'timeout' };
    this.#update({ stage: 'sending', bytes: 0, size: data.size });
    const end = await sender.uploadRestoreData(
      this.order.transport,
      this.deps.clock,
      {
        deliverTo: reply.value.deliverTo,
        data,
        acknowledged: (bytes) => this.#update({ bytes }),
        complete: () => {
          this.#isComplete = true;
          this.#update({ stage: 'restoring' });
        },
      },
      this.signal,
    );
    if (!end.ok) return this.#undelivered(end.error);
    this.#update({ stage: 'looking' });
    return refusalIn(end.value);
  }

  #undelivered(fault: RestoreUploadFault): Outcome | null {
    switch (fault.code) {
      case 'refused':
        return refusalIn(fault.answer) ?? { kind: 'failed', code: null, description: textOf(fault.answer) };
      case 'unreadable':
        this.#update({ fault: 'unreadable' });
        return { kind: 'notVerified', reason: 'calledOff' };
      case 'aborted':
        // Losing the connection also aborts the job.
        return { kind: 'notVerified', reason: isLive(this.order.transport) ? 'calledOff' : 'connectionLost' };
      case 'denied':
      case 'noResponders':
        return { kind: 'failed', code: null, description: fault.code };
      case 'notConnected':
      case 'notLive':
      case 'requestTooLarge':
      case 'timeout':
      case 'interrupted':
      case 'closed':
      case 'outcomeUnknown':
      case 'tooLarge':
      case 'damaged':
        this.#update({ stage: 'looking' });
        // If all data was sent, only a read can show the outcome. Otherwise the server waits in vain.
        return this.#isComplete ? null : { kind: 'notVerified', reason: 'connectionLost' };
    }
  }

  async #found(): Promise<StreamTotals | null> {
    const place = streamPlace(this.#report.stream);
    const info = await streamClient(this.deps, place).info(streamInfoReply);
    if (!info.ok) return null;
    const { messages, firstSeq, lastSeq, consumers } = info.value.content;
    return { messages, firstSeq, lastSeq, consumers, bytes: info.value.stored.bytes };
  }

  #unusable(fault: BackupFault): AccountQueryError {
    this.#update({ fault });
    return { kind: 'unreadable' };
  }

  #update(part: Partial<RestoreReport>): void {
    this.#report = { ...this.#report, ...part };
    this.changed();
  }
}

function isLive({ state }: Transport): boolean {
  return state === 'live' || state === 'stale';
}

/** The expected stream state: the counts from the data where available, otherwise from the description. */
function expectedOf({ description }: BackupFile, { messages, consumers }: ArchiveContents): StreamTotals {
  const { holding } = description;
  return { ...holding, messages: messages?.count ?? holding.messages, consumers };
}

/** `null`: the response is not an error. */
function refusalIn(answer: Uint8Array): Outcome | null {
  const reply = streamReply.read(answer);
  return !reply.ok && reply.error.kind === 'refused' ? failed(reply.error.refusal) : null;
}

/** Up to 2.10, a full disk is reported as `-ERR '…'`. */
function textOf(answer: Uint8Array): string {
  return withoutPaths(new TextDecoder().decode(answer.subarray(0, 300)));
}
