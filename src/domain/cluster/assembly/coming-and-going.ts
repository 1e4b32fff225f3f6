/*
 * The servers of a stream do not create or delete it at the same moment, and without its account's advisories Conclave hears
 * of neither. A poll in between shows a group that lacks a leader or its quorum. That is no fault, so the first sight of it
 * does not count, and the account is polled again at once.
 */
import type { DurationMs } from '#domain/base/time.ts';
import { latestResponses } from '#domain/cluster/facts/listing.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { AssemblyContext } from './server-snapshots.ts';
import type { StreamRecord } from './stream-record.ts';

/** A new group has elected its leader and reported its peers within this time (ms). */
export const timeToForm: DurationMs = 5000;

/** Marks a stream that is being created. One that seems to be being deleted keeps its previous row for one more poll. */
export function allowForComingAndGoing(
  context: AssemblyContext,
  row: StreamModel,
  records: readonly StreamRecord[],
  previous: StreamModel | undefined,
): StreamModel {
  const flux = fluxOf(context, row, records, previous);
  if (flux === row.flux) return row;
  return { ...(flux === 'going' && previous ? previous : row), flux };
}

function fluxOf(
  context: AssemblyContext,
  row: StreamModel,
  records: readonly StreamRecord[],
  previous: StreamModel | undefined,
): StreamModel['flux'] {
  const { health, config, created, state, replicas } = row;
  if (health === 'healthy' && config !== null) return undefined;
  if (!context.live || !replicas.every(({ presence }) => isInService(presence))) return undefined;
  const wasWell = previous?.health === 'healthy' || previous?.flux !== undefined;
  if (wasWell && health !== 'healthy' && hasJustLeftServer(context, row)) return 'going';
  const isNew =
    created !== null && records.length > 0 && records.every(({ stamp }) => stamp.time - created < timeToForm);
  return isNew && state?.lastSeq === 0 ? 'coming' : undefined;
}

/** A peer's process that listed the stream has responded once without it. */
function hasJustLeftServer({ snapshots }: AssemblyContext, { account, name, replicas }: StreamModel): boolean {
  return replicas.some(({ server }) => {
    const facts = server === null ? null : snapshots.get(server)?.facts;
    const [latest, before] = facts && facts.disabled === null ? latestResponses(facts, account, name) : [];
    return latest?.named === false && before?.named === true && latest.stamp.id === before.stamp.id;
  });
}
