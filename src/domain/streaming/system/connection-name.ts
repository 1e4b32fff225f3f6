/**
 * The cluster id in the name of a streaming server's connection for that purpose, or `null` for any other name.
 * https://github.com/nats-io/nats-streaming-server/blob/v0.25.6/server/server.go#L1575
 */
export function clusterIdIn(name: string | null, purpose: 'general' | 'ft'): string | null {
  const [prefix, suffix] = ['_NSS-', `-${purpose}`];
  if (name === null || !name.startsWith(prefix) || !name.endsWith(suffix)) return null;
  return name.slice(prefix.length, -suffix.length) || null;
}
