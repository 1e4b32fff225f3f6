/** The entries for what is written to an account, or copied out of it. */
import type { JobReport, JobRequest, JobUpdate } from '../../domain/account/queries/client-queries';
import { parseAckSubject, type FetchEnd } from '../../domain/account/queries/consume';
import { nameOfEntry } from '../../domain/account/queries/object-entry';
import type { AccountQueries, AccountQueryName } from '../../domain/account/queries/queries';
import type { DownloadSource } from '../../domain/account/queries/querying-page';
import { isRollup } from '../../domain/account/queries/rollup';
import type { AuditedOperation, OperationTally } from '../../domain/actions/audit/operation';
import { compare, subtract, type Count } from '../../domain/base/count';
import type { MoveRefusal, MoveRequest } from '../../domain/streaming/move/move';
import { failed, outcomeOfFailure, stopped, unconfirmed, type EntryRule, type OperationEnding } from './rule';

export type QueryEntryRule<Name extends AccountQueryName> = EntryRule<
  AccountQueries[Name]['args'],
  AccountQueries[Name]['value']
>;

export const publish: QueryEntryRule<'publish'> = {
  entry: ({ stream, publication }) => ({
    kind: isRollup(publication.headers) ? 'rollup' : 'publish',
    stream,
    item: publication.subject,
  }),
  end: ({ sequence, duplicate, purged }) => ({
    tally: { ...tallyOf(duplicate ? [] : [sequence]), ...(purged !== undefined && { purged }) },
  }),
};

const ordinaryEnds: readonly FetchEnd[] = ['complete', 'empty', 'expired'];

export const fetchNext: QueryEntryRule<'fetchNext'> = {
  entry: ({ consumer }) => ({ kind: 'fetch', consumer }),
  end: ({ deliveries, end }) => {
    const tally = tallyOf(deliveries.map(({ sequence }) => sequence));
    if (ordinaryEnds.includes(end)) return { tally };
    return { tally, outcome: end === 'silent' || end === 'connectionLost' ? unconfirmed : failed(end) };
  },
};

const verdicts = { acknowledge: 'ack', negative: 'nak', terminate: 'term', inProgress: 'ackProgress' } as const;

export const settle: QueryEntryRule<'settle'> = {
  entry: ({ consumer, verdict }) => ({ kind: verdicts[verdict.kind], consumer }),
  end: (_, { reply }) => {
    const delivery = parseAckSubject(reply);
    return { tally: tallyOf(delivery === null ? [] : [delivery.sequence]), goesOn: true };
  },
  seriesPause: 2000,
};

const keyWrites = { put: 'keyPut', delete: 'keyDelete', purge: 'keyPurge' } as const;

export const keyWrite: QueryEntryRule<'keyWrite'> = {
  entry: ({ stream, key, write }) => ({ kind: keyWrites[write.kind], stream, item: key }),
  end: ({ revision }) => (revision === null ? {} : { tally: { sequences: [revision, revision] } }),
};

export const objectDelete: QueryEntryRule<'objectDelete'> = {
  entry: ({ stream, entry }) => ({ kind: 'objectDelete', stream, item: nameOfEntry(entry) }),
};

export const messageLines: QueryEntryRule<'messageLines'> = {
  entry: ({ stream, filter }) => ({ kind: 'messagesSave', stream, ...(filter !== '' && { item: filter }) }),
  end: ({ next, messages, bytes, isReplaced }, { from, to }) => {
    if (isReplaced) return { outcome: stopped };
    const tally = { messages, bytes, sequences: [from, subtract(next, 1)] } as const;
    return compare(next, to) > 0 ? { tally } : { tally, outcome: stopped, goesOn: true };
  },
  // A step's response may take this long to reach the page.
  seriesPause: 60_000,
};

export const startJob: QueryEntryRule<'startJob'> = {
  entry: jobEntry,
  end: async (job, _, page) => jobEnding(await (await import('../account/job-ops')).lastUpdate(page, job)),
};

/** A browser fetches the file that a job of the service has made. */
export const transferFiles: EntryRule<DownloadSource, null> = {
  entry: ({ stream, entry }) =>
    entry === null ? { kind: 'backupDownload', stream } : { kind: 'objectDownload', stream, item: nameOfEntry(entry) },
};

const moveSteps = { copy: 'streamingCopy', pause: 'streamingPause', switch: 'streamingSwitch' } as const;

export const controlMove: EntryRule<MoveRequest, MoveRefusal | null> = {
  entry: (request) => ({
    kind: moveSteps[request.kind],
    ...(request.kind === 'copy' && { name: request.choices.system }),
  }),
  end: (refusal) => (refusal === null ? {} : { outcome: failed(refusal.kind) }),
};

function tallyOf(sequences: readonly Count[]): OperationTally {
  const [first, ...others] = sequences.toSorted(compare);
  return { messages: sequences.length, ...(first !== undefined && { sequences: [first, others.at(-1) ?? first] }) };
}

function jobEntry({ kind, args }: JobRequest): AuditedOperation | null {
  switch (kind) {
    case 'publishMany':
      return { kind, stream: args.stream, item: args.subject };
    case 'upload':
      return { kind: 'objectUpload', stream: args.stream, item: args.name };
    case 'download':
      return { kind: 'objectRead', stream: args.stream, item: nameOfEntry(args.entry) };
    case 'backup':
      return { kind, stream: args.stream };
    case 'keys':
    case 'restore':
      return null;
  }
}

function jobEnding(update: JobUpdate | null): OperationEnding {
  if (update?.end == null) return { outcome: stopped };
  const { end, report } = update;
  const tally = jobTally(report);
  if (end.kind !== 'done') return { tally, outcome: end.kind === 'stopped' ? stopped : outcomeOfFailure(end.failure) };
  if (report.kind !== 'publishMany' || report.stored === report.sent) return { tally };
  return { tally, outcome: report.unknown > 0 ? unconfirmed : failed('notAllStored') };
}

function jobTally(report: JobReport): OperationTally {
  if (report.kind === 'publishMany') return { messages: report.stored - report.duplicates };
  return 'bytes' in report ? { bytes: report.bytes } : {};
}
