import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Disappearance } from '#domain/cluster/diagnosis/expected/deviation.ts';
import { streamOfPart, type ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import { deletionOf } from '#domain/actions/audit/activity-filter.ts';

/** A follower may report an asset for this long after its deletion (ms). */
const reportDelay: DurationMs = 3000;

/** Finds in the activity how streams and consumers were deleted. */
export class Deletions {
  readonly #activity: ReadonlyMap<string, ActivityRow>;
  #byStream: Map<StreamKey | null, ActivityRow[]> | null = null;

  constructor(activity: ReadonlyMap<string, ActivityRow>) {
    this.#activity = activity;
  }

  /** `seenAt`: when it was last reported. An earlier deletion is that of an earlier asset of the same name. */
  of(stream: StreamKey, thing: ClusterPart, seenAt: LocalMs): Disappearance | null {
    const rows = this.#rowsOf(stream).filter(({ at }) => at >= seenAt - reportDelay);
    const own = rows.find((row) => isOwnDeletion(row, thing));
    if (own) return { how: 'inConclave', at: own.at, client: null };
    const row = deletionOf(rows, thing);
    if (row === null || row.isPolled) return null;
    const { name = null, user = null, address = null } = row.client ?? {};
    return { how: 'deleted', at: row.at, client: (name ?? user ?? address) === null ? null : { name, user, address } };
  }

  #rowsOf(stream: StreamKey): readonly ActivityRow[] {
    this.#byStream ??= Map.groupBy(
      this.#activity.values().filter(({ kind }) => /Created|Deleted|action/.test(kind)),
      ({ place }) => streamOfPart(place),
    );
    return this.#byStream.get(stream) ?? [];
  }
}

function isOwnDeletion(row: ActivityRow, thing: ClusterPart): boolean {
  if (row.kind !== 'action' || row.outcome !== 'verified') return false;
  if (row.action === 'streamDelete') return true;
  const { action, place } = row;
  const isConsumer = thing.kind === 'consumer' && place?.kind === 'consumer' && place.consumer === thing.consumer;
  return action === 'consumerDelete' && isConsumer;
}

/** The account that says more, or else the one that is known already: the activity drops its oldest entries. */
export function moreTelling(known: Disappearance | null, found: Disappearance): Disappearance {
  const rank = ({ how, client }: Disappearance) =>
    how === 'inConclave' ? 3 : Number(how === 'deleted') + Number(client !== null);
  return known !== null && rank(known) >= rank(found) ? known : found;
}
