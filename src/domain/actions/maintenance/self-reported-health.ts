import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { Blocker, SelfReportedHealth } from './checklist.ts';

/** Summarises the servers' self-reported health, as of the oldest report. */
export function selfReportedHealthOf(servers: readonly ServerModel[]): SelfReportedHealth {
  const reports = servers.flatMap(({ health }) => health ?? []);
  return {
    healthy: reports.filter(({ ok }) => ok).length,
    unreported: servers.flatMap(({ name, health }) => (health === null ? [name] : [])),
    asOf: reports.map(({ asOf }) => asOf).sort((a, b) => a - b)[0] ?? null,
  };
}

/** The servers that report themselves unhealthy, with the first reason given. */
export function unhealthyAmong(servers: readonly Pick<ServerModel, 'name' | 'health'>[]): readonly Blocker[] {
  const unhealthy = servers.filter(({ health }) => health?.ok === false);
  const reason = unhealthy[0]?.health?.errors[0]?.text ?? '';
  return unhealthy.length === 0 ? [] : [{ kind: 'unhealthy', servers: unhealthy.map(({ name }) => name), reason }];
}
