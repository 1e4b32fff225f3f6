import type { ProcessFacts } from './facts.ts';

const defaultPrefix = '_STAN.discover';

/** Any client can pose as a streaming server, so a prefix must not lead into the `$` subjects of NATS itself. */
const plainPrefix = /^[\w-]{1,64}(\.[\w-]{1,64}){0,7}$/;

/**
 * From the subjects that an active server listens on.
 * https://github.com/nats-io/nats-streaming-server/blob/v0.25.6/server/server.go#L2852
 */
export function discoverPrefixIn(subjects: readonly string[], clusterId: string): string | undefined {
  const tail = `.${clusterId}.pings`;
  return subjects
    .filter((subject) => subject.endsWith(tail))
    .map((subject) => subject.slice(0, -tail.length))
    .find((prefix) => plainPrefix.test(prefix) && subjects.includes(`${prefix}.${clusterId}`));
}

/** Where clients find this cluster: the default, unless all its servers that are listed agree on another prefix. */
export function discoverPrefixOf(
  processes: readonly Pick<ProcessFacts, 'clusterId' | 'discoverPrefix'>[],
  clusterId: string,
): string {
  const prefixes = processes.flatMap((one) => (one.clusterId === clusterId ? (one.discoverPrefix ?? []) : []));
  const [only = defaultPrefix, ...others] = new Set(prefixes);
  return others.length === 0 ? only : defaultPrefix;
}
