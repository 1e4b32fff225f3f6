import type { ReportedStream } from '../../replies/jsz';

/**
 * Is a name all that the server has to say? Without clustering it lists what it does not run like an empty stream; with it, not
 * at all.
 */
export function isNameOnly({ group, state }: Pick<ReportedStream, 'group' | 'state'>): boolean {
  return (group?.cluster ?? null) === null && state.lastSeq === 0;
}
