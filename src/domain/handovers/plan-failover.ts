import { fingerprint } from '../../lib/fingerprint';
import { bucketOf } from '../base/bucket-names';
import { streamKey, streamName, streamPlace, type StreamKey } from '../base/ids';
import { isSubject } from '../base/subjects';
import type { LocalMs } from '../base/time';
import { jsonText } from '../config/schema/json-text';
import type { JsonObject } from '../config/schema/write';
import { isClosed } from './closed-subject';
import { isResettable, maxCarriedConsumers, unfitForQueue, type KeptConsumer } from './consumers';
import { failoverSteps } from './course';
import type { FailoverChoices } from './handover';
import {
  isSince,
  mayStopPromotedReplica,
  refusedPlan,
  remarksOf,
  type DomainFacts,
  type HandoverPlan,
  type NoteCode,
  type ObstacleCode,
  type OrderedPlan,
  type SeenStream,
} from './plan';
import { objectIn, ownSettings, promotedSettings, settingsIn, textsIn } from './settings';

export interface KnownOrigin {
  readonly stream: StreamKey;
  readonly settings: JsonObject;
  readonly lastSeq: number;
  readonly consumers: readonly KeptConsumer[];
  /** `null`: it has just responded, and Conclave can change it. */
  readonly seenAt: LocalMs | null;
}

export interface FailoverFacts {
  readonly mirror: SeenStream;
  readonly here: DomainFacts;
  /** The names of the mirror's own consumers. */
  readonly consumers: readonly string[];
  /** `null`: Conclave has never seen it. */
  readonly origin: KnownOrigin | null;
  /** The mirror is known to get the origin's messages now. */
  readonly isCopying: boolean;
  /** The other streams in the mirror's account and domain that listen on the subjects. */
  readonly overlapping: readonly string[];
}

export function subjectsOf({ subjects }: FailoverChoices, origin: KnownOrigin | null): readonly string[] {
  const known = textsIn(origin?.settings['subjects']);
  return subjects.length > 0 || isClosed(known) ? subjects : known;
}

export function planFailover(choices: FailoverChoices, facts: FailoverFacts): OrderedPlan {
  const { mirror, here, origin, isCopying } = facts;
  const link = objectIn(mirror.settings['mirror']);
  const [originName] = textsIn(link['name']);
  if (originName === undefined) return refusedPlan('notMirror');
  const own = streamPlace(choices.stream);
  const from = origin?.stream ?? streamKey(own.domain, own.account, streamName(originName));
  const subjects = subjectsOf(choices, origin);
  const isReached = origin?.seenAt === null;
  const missing = origin?.consumers.filter(({ name }) => !facts.consumers.includes(name)) ?? [];
  const leftOut = refusedBy(mirror, missing);
  const consumers = missing.filter(({ name }) => !leftOut.includes(name));
  const behind = Math.max(0, (origin?.lastSeq ?? 0) - mirror.lastSeq);
  const mayStrand = !isReached || !isCopying;
  const obstacles = remarksOf<ObstacleCode>([
    ['mirrorTooOld', !isSince(here, 12)],
    ['partialMirror', link['filter_subject'] !== undefined || link['subject_transforms'] !== undefined],
    ['bucketName', bucketOf(originName) !== null && originName !== own.name],
    ['needsSubjects', subjects.length === 0],
    ['badSubjects', subjects.filter((subject) => !isSubject(subject))],
    ['subjectsTaken', facts.overlapping],
    ['tooManyConsumers', consumers.length > maxCarriedConsumers && maxCarriedConsumers],
  ]);
  const plan: HandoverPlan = {
    basis: fingerprint(jsonText([isReached, mayStrand, subjects, consumers.map(({ name }) => name).toSorted()])),
    legs: [{ from: { cluster: null, stream: from }, to: { cluster: null, stream: choices.stream } }],
    steps: failoverSteps(isReached),
    figures: {
      kind: 'failOver',
      subjects,
      stranded: mayStrand ? { least: behind, most: null } : { least: 0, most: 0 },
      seenAt: origin?.seenAt ?? null,
    },
    consumers: consumers.length,
    obstacles,
    notes: notesOf(facts, consumers, leftOut),
    ...(dropsProcessed(mirror, consumers) && { removes: { atLeast: 0, atMost: mirror.messages } }),
  };
  const order = {
    old: jsonText(ownSettings(origin?.settings ?? {})),
    wanted: jsonText(promotedSettings(ownSettings(mirror.settings), origin?.settings ?? {}, subjects)),
    canReset: isSince(here, 14),
    mayStrand,
    consumers: isReached ? [] : consumers,
    untouched: [...facts.consumers, ...leftOut],
  };
  return { plan, order: obstacles.length === 0 ? order : null };
}

/** The consumers that the servers would not create. They must not keep the others from starting, or hold up a failover. */
function refusedBy(mirror: SeenStream, consumers: readonly KeptConsumer[]): readonly string[] {
  if (mirror.settings['retention'] !== 'workqueue') return [];
  return unfitForQueue(consumers.map(({ name, settings }) => ({ name, settings: settingsIn(settings) })));
}

/** A work queue or an interest stream does not keep what its new consumers have processed on the origin. */
function dropsProcessed({ settings, messages }: SeenStream, consumers: readonly KeptConsumer[]): boolean {
  return settings['retention'] !== 'limits' && messages > 0 && consumers.length > 0;
}

const keptLimits = ['retention', 'storage', 'num_replicas', 'max_age', 'max_msgs', 'max_bytes', 'max_msgs_per_subject'];

function notesOf(
  { mirror, here, origin, consumers: own }: FailoverFacts,
  consumers: readonly KeptConsumer[],
  leftOut: readonly string[],
) {
  const isAway = origin !== null && origin.seenAt !== null;
  const changed = consumers.filter(({ settings }) => !(isSince(here, 14) && isResettable(settingsIn(settings))));
  return remarksOf<NoteCode>([
    [
      mirror.settings['retention'] === 'workqueue' ? 'becomesQueue' : 'becomesInterest',
      dropsProcessed(mirror, consumers),
    ],
    ['originClosed', origin?.seenAt === null],
    ['originAway', isAway],
    ['originUnknown', origin === null],
    ['positionsAged', isAway && consumers.length],
    ['redelivery', !isAway && consumers.reduce((sum, one) => sum + one.delivered - one.floor, 0)],
    ['consumersLeftOut', leftOut],
    ['policyChanges', mirror.settings['retention'] === 'workqueue' ? [] : changed.map(({ name }) => name)],
    ['consumersStay', own.filter((name) => origin?.consumers.some((one) => one.name === name))],
    ['ownLimits', keptLimits.filter((name) => origin !== null && origin.settings[name] !== mirror.settings[name])],
    ['crashAfterPromotion', mayStopPromotedReplica(here)],
    ['forgetsIds', Number(mirror.settings['duplicate_window'] ?? 0) === 0],
    ['clientsStay', true],
  ]);
}
