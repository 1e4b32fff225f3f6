import * as v from 'valibot';
import { readYaml } from './asset-config/yaml-reader.ts';

/** What Kubernetes would decide for a pod. */
export interface HelmPod {
  readonly name: string;
  readonly dir: string;
  readonly ports: { readonly client: number; readonly monitor: number; readonly route: number };
  /** The route ports of all pods, including this one. Empty without a cluster. */
  readonly routes: readonly number[];
}

const mergeValues = v.strictObject({ config: v.strictObject({ merge: v.record(v.string(), v.unknown()) }) });

/**
 * The settings that the official Helm chart 2.14.2 gives a server with JetStream enabled, on loopback.
 * `values`: YAML that adds top-level settings under `config.merge`.
 */
export function helmConfig({ name, dir, ports, routes }: HelmPod, values?: string): string {
  const host = '127.0.0.1';
  const urls = routes.map((port) => `nats://${host}:${port}`);
  const settings = {
    server_name: name,
    host,
    port: ports.client,
    http_port: ports.monitor,
    pid_file: `${dir}/nats.pid`,
    lame_duck_grace_period: '10s',
    lame_duck_duration: '30s',
    jetstream: { store_dir: dir, max_memory_store: 0, max_file_store: 10 * 2 ** 30 },
    ...(urls.length > 0 && { cluster: { name: 'nats', host, port: ports.route, no_advertise: true, routes: urls } }),
    ...(values !== undefined && v.parse(mergeValues, readYaml(values.replace(/^#.*\n/gm, ''))).config.merge),
  };
  return `${JSON.stringify(settings, null, 2)}\n`;
}
