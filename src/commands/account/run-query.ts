import type {
  AccountQueries,
  AccountQueryFailure,
  AccountQueryName,
  AccountQueryRequest,
} from '../../domain/account/queries/queries';
import type { QueryingPage } from '../../domain/account/queries/querying-page';
import { streamPlace } from '../../domain/base/ids';
import type { Result } from '../../lib/result';
import { streamDetailReply } from '../../wire/ops/stream-detail';
import { runOperation } from '../audit/run-operation';
import type { PipelineDeps } from '../deps';
import { requestApi } from './api-request';

type QueryResponse<Name extends AccountQueryName> = Promise<Result<AccountQueries[Name]['value'], AccountQueryFailure>>;
type QueryHandlers = {
  readonly [Name in AccountQueryName]: (
    deps: PipelineDeps,
    args: AccountQueries[Name]['args'],
    signal: AbortSignal,
    page: QueryingPage,
  ) => QueryResponse<Name>;
};

/** The handler of each query. Rarely used handlers are loaded on first use. */
const handlers: QueryHandlers = {
  streamConfig: (deps, { stream }) => {
    const place = streamPlace(stream);
    return requestApi(deps, place, ['STREAM', 'INFO', place.name], '', streamDetailReply);
  },
  accountStreams: async (deps, args, signal) => (await import('./account')).accountStreams(deps, args, signal),
  accountLimits: async (deps, args) => (await import('./account')).accountLimits(deps, args),
  streamConsumers: async (deps, args, signal) => (await import('./account')).streamConsumers(deps, args, signal),
  consumerDetail: async (deps, { consumer }) => (await import('./consumer')).requestConsumerInfo(deps, consumer),
  publish: async (deps, args) => (await import('./publish')).publish(deps, args),
  rollupPlan: async (deps, args) => (await import('./rollup')).planRollup(deps, args),
  fetchNext: async (deps, args, signal) => (await import('./consume')).fetchNext(deps, args, signal),
  settle: async (deps, args) => (await import('./consume')).settle(deps, args),
  keyHistory: async (deps, args) => (await import('./keys')).keyHistory(deps, args),
  keyWrite: async (deps, args) => (await import('./keys')).keyWrite(deps, args),
  objectList: async (deps, args) => (await import('./objects')).objectList(deps, args),
  objectDelete: async (deps, args) => (await import('./objects')).objectDelete(deps, args),
  orphanedChunks: async (deps, args) => (await import('./orphaned-chunks')).findOrphanedChunks(deps, args),
  removeOwnerless: async (deps, args) => (await import('./orphaned-chunks')).removeOrphanedChunks(deps, args),
  startJob: async (deps, args, _signal, page) => (await import('./job-ops')).startJob(deps, args, page),
  readJob: async (...asked) => (await import('./job-ops')).readJob(...asked),
  stopJob: async (deps, args, _signal, page) => (await import('./job-ops')).stopJob(deps, args, page),
  readBackup: async (_deps, args) => (await import('./backup-file')).readBackup(args),
  restoreRemains: async (deps, args, _signal, page) =>
    (await import('./restore-leftovers')).findRestoreLeftovers(deps, args, page),
  freeRestoredName: async (deps, args, _signal, page) =>
    (await import('./restore-leftovers')).freeRestoredName(deps, args, page),
  message: async (deps, args) => (await import('./message')).message(deps, args),
  messagePage: async (deps, args, signal) => (await import('./message-page')).messagePage(deps, args, signal),
  messageSearch: async (deps, args, signal) => (await import('./message-search')).messageSearch(deps, args, signal),
  messageLines: async (deps, args, signal) => (await import('./message-lines')).messageLines(deps, args, signal),
  sequenceAt: async (deps, args, signal) => (await import('./sequence-at')).sequenceAt(deps, args, signal),
  deleted: async (deps, args) => (await import('./deleted')).deleted(deps, args),
  subjects: async (deps, args, signal) => (await import('./subjects')).subjects(deps, args, signal),
};

/** Runs an account query, with its entry in the audit log if it has one. */
export function runAccountQuery(
  deps: PipelineDeps,
  { name, args }: AccountQueryRequest,
  signal: AbortSignal,
  page: QueryingPage,
): Promise<Result<unknown, AccountQueryFailure>> {
  // The page pairs the name with its arguments according to the query table.
  // oxlint-disable-next-line typescript/consistent-type-assertions
  const handler = handlers[name] as (
    deps: PipelineDeps,
    args: unknown,
    signal: AbortSignal,
    page: QueryingPage,
  ) => QueryResponse<AccountQueryName>;
  return runOperation(deps, {
    name: `query:${name}`,
    args,
    page,
    run: () => handler(deps, args, signal, page),
    refuse: (reason): AccountQueryFailure => ({ kind: 'notSent', reason }),
  });
}
