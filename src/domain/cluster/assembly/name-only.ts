import type { ReportedStream } from '#domain/replies/jsz.ts';

/**
 * Whether the server reports only the stream's name. A standalone server lists a stream that it does not run as an
 * empty one; a clustered server omits it.
 */
export function isNameOnly({ group, state }: Pick<ReportedStream, 'group' | 'state'>): boolean {
  return (group?.cluster ?? null) === null && state.lastSeq === 0;
}
