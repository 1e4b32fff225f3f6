import type { Queried } from '#collect/jetstream/client.ts';
import type { AccountQueries, AccountQueryName, AccountQueryRequest } from '#contract/contract.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import { runOperation } from '#commands/audit/run-operation.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { streamClient } from '#commands/stream-client.ts';
import { accountLimits, accountStreams, consumerDetail, streamConsumers } from './account.ts';
import { readBackup } from '#commands/backups/backup-file.ts';
import { fetchNext, settle } from './consume.ts';
import { readsContents, writesContents, type QueryHandler } from './content-access.ts';
import { deleted } from '#commands/messages/deleted.ts';
import { readJob, startJob, stopJob } from './job-ops.ts';
import { keyHistory, keyWrite } from '#commands/buckets/keys.ts';
import { request } from '#commands/live-subjects/request.ts';
import { trace } from '#commands/live-subjects/trace.ts';
import { message } from '#commands/messages/message.ts';
import { messageLines } from '#commands/messages/message-lines.ts';
import { messagePage } from '#commands/messages/message-page.ts';
import { messageSearch } from '#commands/messages/message-search.ts';
import { objectDelete, objectList } from '#commands/buckets/objects.ts';
import { findOrphanedChunks, removeOrphanedChunks } from '#commands/buckets/orphaned-chunks.ts';
import { publish } from '#commands/publishing/publish.ts';
import { findRestoreLeftovers, freeRestoredName } from '#commands/backups/restore-leftovers.ts';
import { planRollup } from '#commands/publishing/rollup.ts';
import { sequenceAt } from '#commands/messages/sequence-at.ts';
import { subjects } from '#commands/messages/subjects.ts';

type QueryHandlers = {
  readonly [Name in AccountQueryName]: QueryHandler<AccountQueries[Name]['args'], AccountQueries[Name]['value']>;
};

const handlers: QueryHandlers = {
  streamConfig: (deps, { stream }) => streamClient(deps, streamPlace(stream)).info(streamDetailReply),
  accountStreams,
  accountLimits,
  streamConsumers,
  consumerDetail,
  publish: writesContents(publish, ({ publication: { body, headers } }) => body.length + headers.join().length),
  rollupPlan: planRollup,
  request: readsContents(request, 0),
  trace: readsContents(trace, 0),
  fetchNext: readsContents(fetchNext),
  settle,
  keyHistory: readsContents(keyHistory),
  keyWrite: writesContents(keyWrite, ({ write }) => (write.kind === 'put' ? write.value.length : 0)),
  objectList: readsContents(objectList),
  objectDelete,
  orphanedChunks: readsContents(findOrphanedChunks),
  removeOwnerless: (deps, args) => removeOrphanedChunks(deps, args),
  startJob: (deps, args, _signal, page) => startJob(deps, args, page),
  readJob,
  stopJob: (deps, args, _signal, page) => Promise.resolve(stopJob(deps, args, page)),
  readBackup: (_deps, args) => readBackup(args),
  restoreRemains: (deps, args, _signal, page) => findRestoreLeftovers(deps, args, page),
  freeRestoredName: (deps, args, _signal, page) => freeRestoredName(deps, args, page),
  message: readsContents(message, 0),
  messagePage: readsContents(messagePage),
  messageSearch: readsContents(messageSearch),
  messageLines: readsContents(messageLines),
  sequenceAt: readsContents(sequenceAt, 0),
  deleted: readsContents(deleted),
  subjects: readsContents(subjects),
};

/** Runs an account query, with its entry in the audit log if it has one. */
export function runAccountQuery(
  deps: PipelineDeps,
  { name, args }: AccountQueryRequest,
  signal: AbortSignal,
  page: QueryingPage,
): Queried<unknown> {
  // The page pairs the name with its arguments according to the query table.
  // oxlint-disable-next-line typescript/consistent-type-assertions
  const handler = handlers[name] as QueryHandler<unknown, unknown>;
  return runOperation(deps, {
    name: `query:${name}`,
    args,
    page,
    run: (audited) => handler(audited, args, signal, page),
    refuse: (reason): AccountQueryError => ({ kind: 'notSent', reason }),
  });
}
