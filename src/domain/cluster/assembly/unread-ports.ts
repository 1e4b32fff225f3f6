import type { ServerName } from '#domain/base/ids.ts';
import type { AssemblyContext } from './server-snapshots.ts';

/**
 * A server that runs, but whose monitoring port was not given or does not respond, is unknown and not down. While the
 * meta leader is such a server, nobody tells whether those that were never heard are running.
 */
export function withUnreadPorts(context: AssemblyContext): AssemblyContext {
  const all = [...context.snapshots.values()];
  const isNeverHeard = (name: ServerName) => context.snapshots.get(name)?.presence.kind === 'neverHeard';
  const witness = all.find(({ responding, facts }) => {
    const leader = facts?.meta?.value?.leader;
    return responding && leader != null && isNeverHeard(leader);
  });
  const assumed = witness ? all.flatMap(({ name }) => (isNeverHeard(name) ? [[name, witness.name] as const] : [])) : [];
  const partitioned = new Map([...assumed, ...context.partitioned]);
  if (partitioned.size === 0) return context;
  const presence = { kind: 'unknown' } as const;
  const unread = { presence, ownPresence: presence, signature: presence.kind };
  const snapshots = new Map(all.map((one) => [one.name, partitioned.has(one.name) ? { ...one, ...unread } : one]));
  return { ...context, snapshots, partitioned };
}
