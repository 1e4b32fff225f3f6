import { hasFault } from '#domain/base/version.ts';
import type { ConsumerModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';

export function acksAllOn({ config, replicas }: ConsumerModel, { name }: Pick<ServerModel, 'name'>): boolean {
  return config?.ackPolicy === 'all' && replicas.some(({ server }) => server === name);
}

/** The consumers that could lose redeliveries if single messages were removed now. */
export function consumersAtRisk(
  consumers: readonly ConsumerModel[],
  servers: readonly ServerModel[],
): readonly ConsumerModel[] {
  const faulty = servers.filter(({ version }) => hasFault(version, 'removalAcksAll'));
  return consumers.filter(
    (consumer) => consumer.ackPending > 0 && faulty.some((server) => acksAllOn(consumer, server)),
  );
}
