import type { ServerModel } from '../../cluster/model/model';
import type { Hindrance, OwnWord } from './model';

/** What servers say of their own health, by the oldest of these words. */
export function ownWordOf(servers: readonly ServerModel[]): OwnWord {
  const told = servers.flatMap(({ health }) => health ?? []);
  return {
    healthy: told.filter(({ ok }) => ok).length,
    untold: servers.flatMap(({ name, health }) => (health === null ? [name] : [])),
    asOf: told.map(({ asOf }) => asOf).sort((a, b) => a - b)[0] ?? null,
  };
}

/** Those that find themselves unhealthy, with the first reason that one of them gives. */
export function unhealthyAmong(servers: readonly ServerModel[]): readonly Hindrance[] {
  const unhealthy = servers.filter(({ health }) => health?.ok === false);
  const reason = unhealthy[0]?.health?.errors[0]?.text ?? '';
  return unhealthy.length === 0 ? [] : [{ kind: 'unhealthy', servers: unhealthy.map(({ name }) => name), reason }];
}
