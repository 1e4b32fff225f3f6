import type { ServerId, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { unknownProcess } from '#domain/cluster/facts/stamp.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { HeldStream } from './loss.ts';

/** The process that reported a stream. A tenant's own user learns no start times, only that this has changed. */
export interface ReportingProcess {
  readonly server: ServerName;
  readonly id: ServerId;
}

/**
 * The servers of a stream that started within a period. If that is true of all that respond in its domain, it is these:
 * servers without a fixed name come back under new ones.
 */
export function restartedHolders(
  model: ClusterModel,
  { domain, holders }: HeldStream,
  [from, to]: readonly [number, number],
  reporter: ReportingProcess | null,
): { readonly servers: readonly ServerName[]; readonly isHalf: boolean } {
  const hasRestarted = (server: ServerModel) =>
    server.upSince === null ? isSuccessor(server, reporter) : server.upSince > from && server.upSince <= to;
  const responding = respondingIn(model, domain);
  const restarted = responding.filter(hasRestarted).map(({ name }) => name);
  const own = restarted.filter((name) => holders.includes(name));
  const isAll = restarted.length > 0 && restarted.length === responding.length;
  return {
    servers: own.length === 0 && isAll ? restarted : own,
    isHalf: isAll || (own.length > 0 && 2 * own.length >= holders.length),
  };
}

/** Whether a restart before this time would be known. Start times are polled less often than streams. */
export function areStartsKnown(model: ClusterModel, { domain }: HeldStream, at: LocalMs): boolean {
  return respondingIn(model, domain).every(({ loadAt }) => loadAt === null || loadAt >= at);
}

function respondingIn({ servers }: ClusterModel, domain: HeldStream['domain']): readonly ServerModel[] {
  return [...servers.values()].filter(
    (server) => server.domain === domain && server.jetstream !== false && server.presence.kind === 'answering',
  );
}

/** A server without a `server_name` goes by its id. */
function isSuccessor({ name, id }: ServerModel, reporter: ReportingProcess | null): boolean {
  if (id === null || reporter === null || reporter.id === id || reporter.id === unknownProcess) return false;
  return name === reporter.server || (name === String(id) && reporter.server === String(reporter.id));
}
