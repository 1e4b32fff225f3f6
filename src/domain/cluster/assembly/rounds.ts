import { keepMapIdentity } from '#domain/base/equality.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { RequestKind } from '#domain/replies/observation.ts';
import type { RoundModel } from '#domain/cluster/model/cluster-model.ts';
import { isLate } from '#domain/cluster/model/presence.ts';
import type { AssemblyContext } from './server-snapshots.ts';

/**
 * The latest poll of each request, with the servers that did not respond. An interrupted poll is no evidence for or
 * against a server, so it lists only those that were late before it.
 */
export function assembleRounds(
  context: AssemblyContext,
  previous: ReadonlyMap<RequestKind, RoundModel> | undefined,
): ReadonlyMap<RequestKind, RoundModel> {
  const known = [...context.snapshots.values()];
  const fresh = new Map<RequestKind, RoundModel>();
  for (const [request, [latest]] of [...context.facts.rounds].sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (!latest) continue;
    const { endedAt, undecodable, interrupted } = latest;
    const answered =
      context.facts.api && !interrupted ? withSighted(context, latest.answered) : [...latest.answered].sort();
    const missing = known.filter(({ name }) => !answered.includes(name));
    const late = missing.filter(
      ({ responding, ownPresence }) => request === 'liveness' && (interrupted ? isLate(ownPresence) : responding),
    );
    const unresponsive = interrupted ? [] : missing.filter((server) => !late.includes(server));
    fresh.set(request, {
      request,
      endedAt,
      expected: known.length,
      answered,
      late: late.map(({ name }) => name),
      unresponsive: unresponsive.map(({ name }) => name),
      undecodable,
      interrupted,
    });
  }
  return keepMapIdentity(previous, fresh);
}

/** A server that cannot be polled counts if the leaders see it. */
function withSighted({ snapshots }: AssemblyContext, answered: readonly ServerName[]): readonly ServerName[] {
  return [...snapshots.values()].flatMap(({ name, sighting, responding }) =>
    (sighting ? responding : answered.includes(name)) ? [name] : [],
  );
}
