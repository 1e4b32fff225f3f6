import type { ServerId, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';

export function restartLoopId(server: ServerName): string {
  return `restartLoop:${server}`;
}

/** A process that another has replaced. */
interface EndedRun {
  readonly id: ServerId;
  readonly at: LocalMs;
  readonly wasAnnounced: boolean;
}

/**
 * A server keeps restarting. A restart after an announced shutdown counts half: it is usually maintenance, but a
 * liveness probe also stops a server that way. The loop is over once the server has stayed up for `restart-grace`.
 */
export function restartLoop(): FindingRule {
  const runs = new Map<ServerName, { readonly id: ServerId; readonly ended: readonly EndedRun[] }>();
  return ({ model: { servers, now }, facts, thresholds, isRaised }) => {
    const window = thresholdFor(thresholds, 'restarts-window');
    for (const name of runs.keys()) if (!servers.has(name)) runs.delete(name);
    return [...servers.values()].flatMap(({ name, id: run, presence }) => {
      if (run === null) return [];
      const known = runs.get(name) ?? { id: run, ended: [] };
      const ended = known.ended.filter(({ at }) => now - at < window);
      // Two servers with one name respond in turns, which is no restart.
      if (known.id !== run && !ended.some(({ id }) => id === run || id === known.id))
        ended.push({ id: known.id, at: now, wasAnnounced: facts.servers.get(name)?.departure?.stamp.id === known.id });
      runs.set(name, { id: run, ended });
      const [first, last] = [ended[0], ended.at(-1)];
      if (!first || !last) return [];
      const id = restartLoopId(name);
      if (now - last.at >= thresholdFor(thresholds, 'restart-grace')) return isResponding(presence) ? [] : unknown(id);
      const crashes = ended.filter(({ wasAnnounced }) => !wasAnnounced).length;
      if ((ended.length + crashes) / 2 < thresholdFor(thresholds, 'restarts') && !isRaised(id)) return [];
      return bad({
        id,
        code: 'restartLoop',
        severity: 'P2',
        subjects: [serverSubject(name)],
        values: { restarts: ended.length, crashes, first: { time: first.at } },
        since: first.at,
        raiseAfter: 1,
      });
    });
  };
}
