import { isOlderLine, newestOf, parseVersion } from '#domain/base/version.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { clusterOf, serversRule } from './servers-rule.ts';

/** A server is older than others of its cluster, for longer than an upgrade takes. Patches alone are only advice. */
export function versionsDiffer(): FindingRule {
  return serversRule('versionsDiffer', ({ server, threshold }, input) => {
    const own = parseVersion(server.version ?? '');
    if (own === null) return 'unknown';
    const newest = newestOf([server, ...clusterOf(input, server)]);
    if (newest === undefined || newest.server === server) return 'good';
    return {
      code: 'versionsDiffer',
      severity: isOlderLine(own, newest.version) ? 'P3' : 'advice',
      values: { version: server.version ?? '', other: newest.server.name, newest: newest.server.version ?? '' },
      holdFor: threshold('rollout-for'),
    };
  });
}

/**
 * A server's setting differs from the most common one in its cluster. Only servers of one version are compared, since
 * defaults change. The digest is of no use: each file has its own server name.
 */
export function settingsDiffer(): FindingRule {
  return serversRule('settingsDiffer', ({ server, varz, threshold }, input) => {
    if (varz === null) return 'unknown';
    const alike = clusterOf(input, server)
      .filter(({ version, jetstream }) => version === server.version && jetstream === server.jetstream)
      .flatMap(({ id }) => input.varz?.value.find((reply) => reply.server.id === id) ?? []);
    for (const setting of new Set(alike.flatMap(({ settings }) => [...settings.keys()]))) {
      const valueOf = ({ settings }: Pick<typeof varz, 'settings'>) => settings.get(setting) || '–';
      if (alike.every((reply) => valueOf(reply) === valueOf(varz))) continue;
      const votes = (value: string) => alike.filter((reply) => valueOf(reply) === value).length;
      const usual = alike.reduce((best, reply) => (votes(valueOf(reply)) > votes(valueOf(best)) ? reply : best));
      if (valueOf(usual) === valueOf(varz)) continue;
      return {
        code: 'settingsDiffer',
        severity: 'P3',
        values: { setting, value: valueOf(varz), other: usual.server.name, usual: valueOf(usual) },
        holdFor: threshold('rollout-for'),
      };
    }
    return 'good';
  });
}

/** By default, a server acknowledges a write long before it is on the disk. */
export function lazySync(): FindingRule {
  return serversRule('lazySync', ({ varz }) => {
    if (varz === null) return 'unknown';
    const { syncInterval: duration } = varz;
    if (typeof duration !== 'number') return 'good';
    return { code: 'lazySync', severity: 'advice', weight: duration, values: { interval: { duration } } };
  });
}
