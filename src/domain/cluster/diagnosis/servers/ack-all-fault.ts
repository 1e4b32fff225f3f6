import { isAtLeast, parseVersion } from '#domain/base/version.ts';
import type { ConsumerModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';

/**
 * With the ack policy `all`, these versions treat the removal of a message that awaits its ack as an ack of all earlier
 * ones, which are then never delivered again.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/consumer.go#L7229
 */
export const ackAllVersions: readonly VersionRange[] = [
  { from: '2.9.0', fixed: '2.14.11' },
  { from: '2.15.0', fixed: '2.15.4' },
];

export interface VersionRange {
  readonly from: string;
  /** The first version beyond it. */
  readonly fixed: string;
}

export function isInRange(version: string, { from, fixed }: VersionRange): boolean {
  const has = (release: string) => {
    const parsed = parseVersion(release);
    return parsed !== null && isAtLeast(version, parsed);
  };
  return has(from) && !has(fixed);
}

export function acksAllOn({ config, replicas }: ConsumerModel, { name }: Pick<ServerModel, 'name'>): boolean {
  return config?.ackPolicy === 'all' && replicas.some(({ server }) => server === name);
}

/** An unknown version may be faulty. */
export function mayHaveAckAllFault({ version }: Pick<ServerModel, 'version'>): boolean {
  return (
    version === null || parseVersion(version) === null || ackAllVersions.some((range) => isInRange(version, range))
  );
}

/** The consumers that could lose redeliveries if single messages were removed now. */
export function consumersAtRisk(
  consumers: readonly ConsumerModel[],
  servers: readonly ServerModel[],
): readonly ConsumerModel[] {
  const faulty = servers.filter(mayHaveAckAllFault);
  return consumers.filter(
    (consumer) => consumer.ackPending > 0 && faulty.some((server) => acksAllOn(consumer, server)),
  );
}
