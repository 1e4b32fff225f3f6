/** What keeps a stream from coming back from a backup as the applications know it. */
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { RestoreCommand } from '#domain/backups/restore-draft.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import { streamKey, streamName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { isHeld } from '#domain/handovers/consumers.ts';
import { isMadeBy, objectIn, settingsIn, textsIn } from '#domain/handovers/settings.ts';

/** Whether a handover has closed the stream, or is filling it as a mirror. */
export function isInHandover(stream: JsonObject): boolean {
  const marks = textsIn(Object.values(objectIn(stream['metadata'])));
  const isFilled = stream['mirror'] !== undefined && marks.some((handover) => isMadeBy(handover, stream));
  return isFilled || isClosed(textsIn(stream['subjects']));
}

/** Servers restore each consumer with the settings that it has in the backup, and a restore cannot change them. */
export function restoreRefusal(
  model: ClusterModel | null,
  { config, original, account, domain }: RestoreCommand,
  consumers: readonly JsonObject[],
): RefusalReason | null {
  const stream = settingsIn(config);
  const isCopy = stream['name'] !== original;
  const isApart = isCopy && textsIn(stream['subjects']).every((subject) => subject === stream['name']);
  if (isInHandover(stream)) return 'backupInHandover';
  if (!isApart && consumers.some((settings) => isHeld({ settings }))) return 'backupInHandover';
  if (!consumers.every((consumer) => hasFittingReplicas(consumer, stream))) return 'backupConsumerReplicas';
  const isOriginalGone = model?.streams.has(streamKey(domain, account, streamName(original))) === false;
  return isCopy && !isOriginalGone && consumers.some(isPush) ? 'copyWouldPush' : null;
}

/** https://github.com/nats-io/nats-server/blob/v2.15.4/server/consumer.go#L769 */
function hasFittingReplicas(consumer: JsonObject, stream: JsonObject): boolean {
  const own = Number(consumer['num_replicas'] ?? 0);
  const ofStream = Number(stream['num_replicas'] ?? 1);
  return own === 0 || own === ofStream || (own < ofStream && stream['retention'] === 'limits');
}

function isPush(consumer: JsonObject): boolean {
  return textsIn(consumer['deliver_subject']).some((subject) => subject !== '');
}
