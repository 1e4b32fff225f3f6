import type { AccountQueries, AccountQueryName, AccountQueryRequest } from '../../contract/contract';
import type { AccountQueryFailure } from '../../domain/account/queries';
import type { QueryingPage } from '../../domain/account/querying-page';
import { streamPlace } from '../../domain/base/ids';
import { streamDetailReply } from '../../wire/ops/stream-detail';
import { runOperation } from '../audit/run-operation';
import type { PipelineDeps } from '../deps';
import { accountLimits, accountStreams, streamConsumers } from './account';
import { requestStreamInfo, type Queried } from './api-request';
import { readBackup } from '../backups/backup-file';
import { fetchNext, settle } from './consume';
import { requestConsumerInfo } from './consumer';
import { readsContents, writesContents, type QueryHandler } from './content-access';
import { deleted } from '../messages/deleted';
import { readJob, startJob, stopJob } from './job-ops';
import { keyHistory, keyWrite } from '../buckets/keys';
import { request } from '../live-subjects/request';
import { trace } from '../live-subjects/trace';
import { message } from '../messages/message';
import { messageLines } from '../messages/message-lines';
import { messagePage } from '../messages/message-page';
import { messageSearch } from '../messages/message-search';
import { objectDelete, objectList } from '../buckets/objects';
import { findOrphanedChunks, removeOrphanedChunks } from '../buckets/orphaned-chunks';
import { publish } from '../publishing/publish';
import { findRestoreLeftovers, freeRestoredName } from '../backups/restore-leftovers';
import { planRollup } from '../publishing/rollup';
import { sequenceAt } from '../messages/sequence-at';
import { subjects } from '../messages/subjects';

type QueryHandlers = {
  readonly [Name in AccountQueryName]: QueryHandler<AccountQueries[Name]['args'], AccountQueries[Name]['value']>;
};

const handlers: QueryHandlers = {
  streamConfig: (deps, { stream }) => requestStreamInfo(deps, streamPlace(stream), streamDetailReply),
  accountStreams,
  accountLimits,
  streamConsumers,
  consumerDetail: (deps, { consumer }) => requestConsumerInfo(deps, consumer),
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
    run: () => handler(deps, args, signal, page),
    refuse: (reason): AccountQueryFailure => ({ kind: 'notSent', reason }),
  });
}
