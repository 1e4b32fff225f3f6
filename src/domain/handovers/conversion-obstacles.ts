import { streamPlace } from '#domain/base/ids.ts';
import { isAssetName, isSendable, maxNameBytes, utf8Bytes } from '#domain/base/subjects.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import { hasFeature, isOlderLine } from '#domain/base/version.ts';
import { firstNeeded, isCarried, isFeed, lacksFloor, maxCarriedConsumers, unfitForQueue } from './consumers.ts';
import { couldDisplace, unreadOf } from './pause-room.ts';
import { remarksOf, type ObstacleCode } from './plan.ts';
import type { ConversionDraft } from './plan-conversion.ts';
import { textsIn } from './settings.ts';
import { isBucket, uncopiedBy } from './uncopied.ts';

/** What keeps a conversion from being done safely. */
export function conversionObstacles(
  { choices, facts, way, wait, room, free }: ConversionDraft,
  staysInAccount: boolean,
) {
  const { stream, here, there } = facts;
  const old = stream.settings;
  const { storage, retention, replicas } = choices;
  const [name, newName] = [streamPlace(choices.stream).name, streamPlace(choices.to.stream).name];
  const carried = facts.consumers.filter(isCarried);
  const [ruledOut] = remarksOf<ObstacleCode>([
    ['copies', old['mirror'] !== undefined],
    ['sealed', old['sealed'] === true],
    [
      'notCopied',
      uncopiedBy(
        'snapshot',
        [old],
        carried.map(({ settings }) => settings),
      ),
    ],
    ['bucketChanges', isBucket(old) && (name !== newName || retention !== old['retention'])],
    ['countersChange', old['allow_msg_counter'] === true && retention !== 'limits'],
    ['notByMirror', way === 'mirror' ? uncopiedBy(way, [old]) : []],
  ]);
  if (ruledOut) return [ruledOut];
  const staysPut = staysInAccount && name === newName;
  const needsNewStream =
    !staysPut || storage !== old['storage'] || (retention === 'workqueue') !== (old['retention'] === 'workqueue');
  if (!needsNewStream) {
    const isEdit = retention !== old['retention'] || replicas !== old['num_replicas'];
    return remarksOf<ObstacleCode>([[isEdit ? 'editable' : 'noChange', true]]);
  }
  const feeds = facts.consumers.filter(isFeed).map((one) => one.name);
  const dropped = facts.consumers.filter((one) => !isCarried(one) && !isFeed(one)).map((one) => one.name);
  // Before 2.15, a snapshot consists of the files of the store, which have the stream's name in their checksums.
  const needsMessageFormat = staysInAccount || name !== newName || storage === 'memory' || old['storage'] === 'memory';
  const maxBytes = Number(old['max_bytes'] ?? -1);
  const load = { unread: unreadOf(stream, firstNeeded(carried, stream.lastSeq)), inflow: facts.inflow };
  const isSupported = hasFeature(here.version, 'consumerPause') && hasFeature(there.version, 'consumerPause');
  const isTargetOlder = here.version !== null && there.version !== null && isOlderLine(there.version, here.version);
  return remarksOf<ObstacleCode>([
    ['badName', !isAssetName(newName) || !isSendable(newName) || utf8Bytes(newName) > maxNameBytes],
    ['nameTaken', facts.takenNames],
    ['subjectsTaken', facts.overlapping],
    ['tooOld', !isSupported],
    [
      'needsNewer',
      isSupported && way === 'snapshot' && needsMessageFormat && !hasFeature(here.version, 'messageBackups'),
    ],
    ['targetOlder', isSupported && isTargetOlder],
    ['idsTooYoung', way === 'mirror' && (facts.idAge ?? Infinity) < Number(old['duplicate_window'] ?? 0) / 1e6],
    ['isCopied', facts.copies.length > 0 ? facts.copies : feeds],
    ['isClosed', isClosed(textsIn(old['subjects']))],
    ['unsettled', !stream.isSettled],
    ['damaged', facts.damaged],
    ['wouldDisplace', carried.length > 0 && couldDisplace(old, load, wait)],
    ['tooManyConsumers', carried.length > maxCarriedConsumers && maxCarriedConsumers],
    ['shortLived', old['retention'] === 'interest' && retention === 'interest' ? dropped : []],
    ['noFloor', carried.filter(lacksFloor).map((one) => one.name)],
    ['notForQueue', retention === 'workqueue' ? unfitForQueue(carried) : []],
    ['outgrowsLimit', maxBytes > 0 && room > maxBytes && room],
    ['tooFewServers', there.free.length > 0 && replicas > there.free.length && there.free.length],
    // Servers reserve all of `max_bytes`.
    ['noRoom', free !== null && Math.max(room, maxBytes) > free && Math.max(room, maxBytes)],
  ]);
}
