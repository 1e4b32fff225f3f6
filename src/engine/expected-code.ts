/** Loaded only for a cluster that has a list of expected assets, or is getting one. */
export { checkList } from '../domain/actions/expected/check';
export { listDocument, readList, restoreTraces, tracesDocument } from '../domain/actions/expected/documents';
export { editList } from '../domain/actions/expected/edit';
export { unreadStreams } from '../domain/actions/expected/knowledge';
export { deviationsOf, expectedAssets } from '../domain/actions/expected/rows';
