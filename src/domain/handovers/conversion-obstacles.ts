import { bucketOf } from '../base/bucket-names';
import { streamPlace } from '../base/ids';
import { isAssetName, isSendable, maxNameBytes, utf8Bytes } from '../base/subjects';
import { isClosed } from './closed-subject';
import { isDurable, maxCarriedConsumers, unfitForQueue } from './consumers';
import { isSince, remarksOf, type ObstacleCode } from './plan';
import type { ConversionDraft } from './plan-conversion';
import { textsIn } from './settings';

/** What keeps a conversion from being done safely. */
export function conversionObstacles({ choices, facts, way, room, free }: ConversionDraft, staysInAccount: boolean) {
  const { stream, here, there } = facts;
  const old = stream.settings;
  const { storage, retention, replicas } = choices;
  const [name, newName] = [streamPlace(choices.stream).name, streamPlace(choices.to.stream).name];
  const staysPut = staysInAccount && name === newName;
  const needsNewStream =
    !staysPut || storage !== old['storage'] || (retention === 'workqueue') !== (old['retention'] === 'workqueue');
  if (!needsNewStream) {
    const isEdit = retention !== old['retention'] || replicas !== old['num_replicas'];
    return remarksOf<ObstacleCode>([[isEdit ? 'editable' : 'noChange', true]]);
  }
  const durables = facts.consumers.filter(isDurable);
  // Before 2.15, a snapshot consists of the files of the store, which have the stream's name in their checksums.
  const needsMessageFormat = staysInAccount || name !== newName || storage === 'memory' || old['storage'] === 'memory';
  const maxBytes = Number(old['max_bytes'] ?? -1);
  const isSupported = isSince(here, 11) && isSince(there, 11);
  return remarksOf<ObstacleCode>([
    ['badName', !isAssetName(newName) || !isSendable(newName) || utf8Bytes(newName) > maxNameBytes],
    ['bucketName', bucketOf(name) !== null && name !== newName],
    ['nameTaken', facts.takenNames],
    ['subjectsTaken', facts.overlapping],
    ['tooOld', !isSupported],
    ['needsNewer', isSupported && way === 'snapshot' && needsMessageFormat && !isSince(here, 15)],
    ['targetOlder', isSupported && !isSince(there, here.version?.minor ?? 0)],
    ['copies', old['mirror'] !== undefined || old['sources'] !== undefined],
    ['isCopied', facts.copies],
    ['sealed', old['sealed'] === true],
    ['schedules', old['allow_msg_schedules'] === true],
    ['counters', old['allow_msg_counter'] === true && retention !== 'limits'],
    ['isClosed', isClosed(textsIn(old['subjects']))],
    ['unsettled', !stream.isSettled],
    ['tooManyConsumers', durables.length > maxCarriedConsumers && maxCarriedConsumers],
    ['notForQueue', retention === 'workqueue' ? unfitForQueue(durables) : []],
    ['outgrowsLimit', maxBytes > 0 && room > maxBytes && room],
    ['tooFewServers', there.free.length > 0 && replicas > there.free.length && there.free.length],
    // Servers reserve all of `max_bytes`.
    ['noRoom', free !== null && Math.max(room, maxBytes) > free && Math.max(room, maxBytes)],
  ]);
}
