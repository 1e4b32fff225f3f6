import type { ServerModel } from '../../cluster/model/cluster-model';
import type { Blocker, SelfReportedHealth } from './checklist';

/** What servers say of their own health, by the oldest of these words. */
export function selfReportedHealthOf(servers: readonly ServerModel[]): SelfReportedHealth {
  const reports = servers.flatMap(({ health }) => health ?? []);
  return {
    healthy: reports.filter(({ ok }) => ok).length,
    unreported: servers.flatMap(({ name, health }) => (health === null ? [name] : [])),
    asOf: reports.map(({ asOf }) => asOf).sort((a, b) => a - b)[0] ?? null,
  };
}

/** Those that find themselves unhealthy, with the first reason that one of them gives. */
export function unhealthyAmong(servers: readonly ServerModel[]): readonly Blocker[] {
  const unhealthy = servers.filter(({ health }) => health?.ok === false);
  const reason = unhealthy[0]?.health?.errors[0]?.text ?? '';
  return unhealthy.length === 0 ? [] : [{ kind: 'unhealthy', servers: unhealthy.map(({ name }) => name), reason }];
}
