import * as v from 'valibot';
import type { BackupArgs, ChosenFile, RestoreArgs } from '../../domain/account/backup/backup';
import type { JobRequest, KeyWriteArgs } from '../../domain/account/queries/client-queries';
import { maxFetchBatch, maxFetchWaitSeconds, type AckResponse } from '../../domain/account/queries/consume';
import { mayStart } from '../../domain/account/queries/job-rights';
import { maxMatches, maxSearchTextLength } from '../../domain/account/queries/message-search';
import type { MessageAt } from '../../domain/account/queries/messages';
import { maxPublishCount, type Publication, type PublishManyArgs } from '../../domain/account/queries/publish';
import type { AccountQueries, AccountQueryName } from '../../domain/account/queries/queries';
import { isRollup } from '../../domain/account/queries/rollup';
import type { Command } from '../../domain/actions/commands/command';
import { mayRun } from '../../domain/actions/commands/command-rights';
import type { FileSource } from '../../domain/base/files';
import { isPageFile } from '../files/page-files';
import { command, confirmedPlan } from './command-reader';
import {
  account,
  byKind,
  consumer,
  count,
  domain,
  finite,
  serverTime,
  shape,
  stream,
  text,
  upTo,
  whole,
} from './fields';
import type { FieldReaders } from './fields';
import { limited, type Reader } from './reading';

type Args<Name extends AccountQueryName> = AccountQueries[Name]['args'];
type JobArgs<Kind extends JobRequest['kind']> = Extract<JobRequest, { readonly kind: Kind }>['args'];

/** Far more than any screen asks for at once. */
const rows = upTo(100_000);
const bytes = v.instance(Uint8Array);
const headers = v.array(v.tuple([v.string(), v.string()]));
const content = v.custom<FileSource>(isPageFile);
const files = v.array(shape<ChosenFile>({ name: text, content }));
const revision = v.nullable(count);
const restore = v.pipe(
  command,
  v.guard((one): one is Extract<Command, { kind: 'streamRestore' }> => one.kind === 'streamRestore'),
);

const publishedHeaders = limited(headers, (rights, lines) => !isRollup(lines) || mayRun(rights, 'streamPurge'));

const anyJob = byKind<JobRequest>({
  publishMany: {
    args: shape<PublishManyArgs>({
      ...{ stream, subject: text, body: v.string(), headers: publishedHeaders, id: v.nullable(v.string()) },
      ...{ from: whole, count: upTo(maxPublishCount), every: finite },
    }),
  },
  keys: { args: shape<JobArgs<'keys'>>({ stream, filter: text }) },
  upload: { args: shape<JobArgs<'upload'>>({ stream, name: text, description: v.string(), content }) },
  download: { args: shape<JobArgs<'download'>>({ stream, entry: text, name: text }) },
  backup: { args: shape<BackupArgs>({ stream, consumers: v.boolean(), check: v.boolean() }) },
  restore: { args: shape<RestoreArgs>({ plan: confirmedPlan, files }) },
});

const job = limited(anyJob, (rights, { kind }) => mayStart(rights, kind));

interface QueryRule<Value> {
  readonly args: Reader<Value>;
  /** It changes nothing and its response is the same for everyone, so pages that repeat it may share one request. */
  readonly isShared: boolean;
}

const shared = <T>(fields: FieldReaders<T>): QueryRule<T> => ({ args: shape(fields), isShared: true });
const own = <T>(fields: FieldReaders<T>): QueryRule<T> => ({ args: shape(fields), isShared: false });

/** How the arguments of each account query are read. */
export const queryRules: { readonly [Name in AccountQueryName]: QueryRule<Args<Name>> } = {
  streamConfig: shared<Args<'streamConfig'>>({ stream }),
  streamConsumers: shared<Args<'streamConsumers'>>({ stream }),
  accountStreams: shared<Args<'accountStreams'>>({ account, domain }),
  accountLimits: shared<Args<'accountLimits'>>({ account, domain }),
  consumerDetail: shared<Args<'consumerDetail'>>({ consumer }),
  deleted: shared<Args<'deleted'>>({ stream }),
  objectList: shared<Args<'objectList'>>({ stream }),
  orphanedChunks: shared<Args<'orphanedChunks'>>({ stream }),
  restoreRemains: shared<Args<'restoreRemains'>>({ command: restore }),
  message: own<Args<'message'>>({
    stream,
    at: byKind<MessageAt>({ sequence: { seq: count }, last: { subject: text }, next: { subject: text, seq: count } }),
  }),
  messagePage: own<Args<'messagePage'>>({
    ...{ stream, order: v.picklist(['newest', 'oldest']), from: v.nullable(count), filter: text, limit: rows },
  }),
  messageSearch: own<Args<'messageSearch'>>({
    ...{ stream, from: count, to: count, filter: text, matchCase: v.boolean(), wanted: upTo(maxMatches) },
    text: v.pipe(v.string(), v.maxLength(maxSearchTextLength)),
  }),
  messageLines: own<Args<'messageLines'>>({
    ...{ stream, from: count, to: count, filter: text },
    only: v.nullable(v.pipe(v.array(count), v.maxLength(maxMatches))),
  }),
  sequenceAt: own<Args<'sequenceAt'>>({ stream, time: serverTime }),
  subjects: own<Args<'subjects'>>({
    ...{ stream, filter: text, under: text, search: text, sort: v.picklist(['name', 'messages']) },
    ...{ offset: whole, limit: rows, notBefore: finite, wanted: whole },
  }),
  publish: own<Args<'publish'>>({
    stream,
    publication: shape<Publication>({
      ...{ subject: text, body: bytes, headers: publishedHeaders, id: v.nullable(v.string()) },
      ...{ lastSequence: v.nullable(count), lastSubjectSequence: v.nullable(count) },
      ttl: v.nullable(v.union([finite, v.literal('never')])),
    }),
    rollupBasis: v.exactOptional(text),
  }),
  rollupPlan: own<Args<'rollupPlan'>>({ stream, subject: text, headers }),
  fetchNext: own<Args<'fetchNext'>>({
    consumer,
    batch: upTo(maxFetchBatch),
    wait: v.pipe(v.number(), v.minValue(0), v.maxValue(maxFetchWaitSeconds * 1000)),
    group: v.nullable(v.object({ name: text, pin: v.nullable(text) })),
  }),
  settle: own<Args<'settle'>>({
    consumer,
    reply: text,
    verdict: byKind<AckResponse>({
      ...{ acknowledge: {}, inProgress: {} },
      ...{ negative: { delay: finite }, terminate: { reason: text } },
    }),
  }),
  keyHistory: own<Args<'keyHistory'>>({ stream, key: text, seen: v.exactOptional(text) }),
  keyWrite: own<Args<'keyWrite'>>({
    stream,
    key: text,
    write: byKind<KeyWriteArgs['write']>({
      put: { value: bytes, revision },
      delete: { revision },
      purge: { revision },
    }),
  }),
  objectDelete: own<Args<'objectDelete'>>({ stream, entry: text }),
  removeOwnerless: own<Args<'removeOwnerless'>>({ stream }),
  readBackup: own<Args<'readBackup'>>({ files }),
  freeRestoredName: own<Args<'freeRestoredName'>>({ command: restore }),
  startJob: { args: job, isShared: false },
  readJob: own<Args<'readJob'>>({ job: whole, after: whole }),
  stopJob: { args: whole, isShared: false },
};
