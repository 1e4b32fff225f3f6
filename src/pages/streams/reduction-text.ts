import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { lacksMessages } from '#domain/cluster/model/marks.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { formatList, joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { Translate } from '#text/translator.ts';

const causes = ['down', 'leaving', 'cutOff', 'damaged'] as const;

function causeOf(replica: ReplicaModel): (typeof causes)[number] | null {
  const { presence, contact } = replica;
  if (isNotResponding(presence)) return 'down';
  if (presence.kind === 'answering' && presence.leaving !== undefined) return 'leaving';
  if (contact.kind === 'lost') return 'cutOff';
  return lacksMessages(replica) ? 'damaged' : null;
}

/** Says which replicas a degraded stream cannot count on, and why. */
export function describeReduction(t: Translate, { replicas, configuredReplicas }: StreamModel): string {
  const sentences = causes.flatMap((cause) => {
    const servers = replicas.flatMap((one) => (causeOf(one) === cause ? fullName(one.server ?? one.peer ?? '?') : []));
    return servers.length === 0
      ? []
      : t(`streams:cause.${cause}`, { count: servers.length, servers: formatList(servers) });
  });
  const unplaced = (configuredReplicas ?? 0) - replicas.length;
  return joinSentences([...sentences, unplaced > 0 ? t('streams:cause.unplaced', { count: unplaced }) : '']);
}
