import { fingerprint } from '#lib/fingerprint.ts';
import { streamKey, streamName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import { hasFeature } from '#domain/base/version.ts';
import { isResettable, maxCarriedConsumers, type KeptConsumer } from './consumers.ts';
import { failoverSteps } from './course.ts';
import type { FailoverChoices } from './handover.ts';
import { couldDisplace, shortestWait, type StreamLoad } from './pause-room.ts';
import {
  notesOn,
  refusedPlan,
  remarksOf,
  type DomainFacts,
  type HandoverPlan,
  type ObstacleCode,
  type OrderedPlan,
  type SeenStream,
} from './plan.ts';
import { limitIn, objectIn, ownSettings, promotedSettings, settingsIn, textsIn } from './settings.ts';
import { uncopiedBy } from './uncopied.ts';

export interface KnownOrigin {
  readonly stream: StreamKey;
  readonly settings: JsonObject;
  readonly lastSeq: number;
  readonly consumers: readonly KeptConsumer[];
  /** The first sequence that one of them has still to process. */
  readonly firstNeeded: number;
  /** Only an origin that responds is paused while it takes writes. */
  readonly load?: StreamLoad;
  /** The names of those whose position is unknown. */
  readonly withoutFloor?: readonly string[];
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
  const consumers = origin?.consumers.filter(({ name }) => !facts.consumers.includes(name)) ?? [];
  const special = specialFeaturesOf([mirror.settings, { ...origin?.settings, name: originName }], consumers);
  const behind = Math.max(0, (origin?.lastSeq ?? 0) - mirror.lastSeq);
  const mayStrand = !isReached || !isCopying;
  const obstacles = remarksOf<ObstacleCode>([
    ['mirrorTooOld', !hasFeature(here.version, 'mirrorPromotion')],
    ['partialMirror', link['filter_subject'] !== undefined || link['subject_transforms'] !== undefined],
    ['notPlainFailover', special],
    ['mirrorLacks', special.length === 0 && origin !== null && lacksNeeded(mirror, origin)],
    ['wouldDisplace', origin !== null && outrunsPause(mirror, origin)],
    ['noFloor', origin?.withoutFloor ?? []],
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
    redelivered: consumers.reduce((sum, one) => sum + one.delivered - one.floor, 0),
    obstacles,
    notes: notesOf(facts, consumers),
  };
  const order = {
    old: jsonText(ownSettings(origin?.settings ?? {})),
    wanted: jsonText(promotedSettings(ownSettings(mirror.settings), origin?.settings ?? {}, subjects)),
    canReset: hasFeature(here.version, 'consumerReset'),
    mayStrand,
    consumers: isReached ? [] : consumers,
    untouched: facts.consumers,
  };
  return { plan, order: obstacles.length === 0 ? order : null };
}

/** A mirror consumes a work queue or an interest stream, and one that has such a retention itself drops messages. */
function specialFeaturesOf(streams: readonly JsonObject[], consumers: readonly KeptConsumer[]): readonly string[] {
  const retentions = new Set(streams.flatMap(({ retention }) => textsIn(retention)).filter((one) => one !== 'limits'));
  const ofConsumers = consumers.map(({ settings }) => settingsIn(settings));
  return [...uncopiedBy('failover', streams, ofConsumers), ...[...retentions].map((one) => `retention: ${one}`)];
}

/** Whether the figures show that the mirror has not kept a message which one of the origin's consumers has yet to process. */
function lacksNeeded({ settings, firstSeq }: SeenStream, origin: KnownOrigin): boolean {
  if (origin.consumers.length === 0) return false;
  const isLower = (limit: string) => limitIn(settings, limit) < limitIn(origin.settings, limit);
  if (isLower('max_msgs_per_subject')) return true;
  if (firstSeq <= origin.firstNeeded) return false;
  if (origin.seenAt === null) return true;
  // The positions are old, so the origin may have removed the same messages since, unless it keeps more.
  const link = objectIn(settings['mirror']);
  return ['max_age', 'max_msgs', 'max_bytes'].some(isLower) || 'opt_start_seq' in link || 'opt_start_time' in link;
}

function outrunsPause(mirror: SeenStream, { settings, consumers, load }: KnownOrigin): boolean {
  if (load === undefined || consumers.length === 0) return false;
  return [settings, mirror.settings].some((one) => couldDisplace(one, load, shortestWait));
}

const keptLimits = ['storage', 'num_replicas', 'max_age', 'max_msgs', 'max_bytes', 'max_msgs_per_subject'];

function notesOf({ mirror, here, origin, consumers: own }: FailoverFacts, consumers: readonly KeptConsumer[]) {
  const changed = consumers.filter(
    ({ settings }) => !(hasFeature(here.version, 'consumerReset') && isResettable(settingsIn(settings))),
  );
  return notesOn(
    [
      ['originClosed', origin?.seenAt === null],
      ['originAway', origin !== null],
      ['originUnknown', true],
    ],
    [
      ['policyChanges', changed.map(({ name }) => name)],
      ['consumersStay', own.filter((name) => origin?.consumers.some((one) => one.name === name))],
    ],
    [['ownLimits', keptLimits.filter((name) => origin !== null && origin.settings[name] !== mirror.settings[name])]],
  );
}
