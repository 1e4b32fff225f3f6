import { identityOf } from '#domain/cluster/model/identity.ts';
import { fingerprint } from '#lib/fingerprint.ts';
import { streamKey, streamName, streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { hasFeature } from '#domain/base/version.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { floorOfSeen, goWithSnapshot, isCarried, isResettable, type SeenConsumer } from './consumers.ts';
import { conversionObstacles } from './conversion-obstacles.ts';
import { conversionSteps } from './course.ts';
import type { ConversionChoices, Leg, StreamInCluster } from './handover.ts';
import { shortestWait, type Volume } from './pause-room.ts';
import { notesOn, type DomainFacts, type HandoverPlan, type OrderedPlan, type SeenStream } from './plan.ts';
import { convertedSettings, limitsSubjects, ownSettings } from './settings.ts';
import { uncopiedBy } from './uncopied.ts';

export interface ConversionFacts {
  readonly stream: SeenStream;
  readonly consumers: readonly SeenConsumer[];
  /** Its last sequence has no message, while earlier ones have. A mirror would never reach that sequence. */
  readonly isLastDeleted: boolean;
  /** How long ago the newest of its last messages that has an ID was stored. `null`: none has one. */
  readonly idAge: DurationMs | null;
  readonly inflow: Volume;
  /** The servers whose replicas lack messages. */
  readonly damaged: readonly string[];
  readonly here: DomainFacts;
  readonly there: DomainFacts;
  /** The bytes that the target account may still store. `null`: it has no limit. */
  readonly quota: number | null;
  /** The names that the conversion needs and other streams have, and the streams there that listen on its subjects. */
  readonly takenNames: readonly string[];
  readonly overlapping: readonly string[];
  /** Its mirrors and sources. */
  readonly copies: readonly string[];
}

/** What a plan has decided, before it is known whether anything stands in the way. */
export interface ConversionDraft {
  readonly choices: ConversionChoices;
  readonly facts: ConversionFacts;
  readonly way: 'mirror' | 'snapshot';
  /** For how long the consumers may be paused while publishers write. */
  readonly wait: DurationMs;
  readonly room: number;
  readonly free: number | null;
}

/** A message takes up to this much more in a file than in memory (bytes). */
const fileOverhead = 18;
/** A cautious time for a switch by way of a mirror, which `npm run bench` measures (ms). */
const switchTime: DurationMs = 2000;
/** The followers of a restored stream may wait for an election or two, however small it is (ms). */
const restoreTime: DurationMs = 20_000;
/** A snapshot keeps more than a mirror, so it is preferred if its copying takes less than this (ms). */
const shortPause: DurationMs = 10_000;
/** Cautious speeds of a snapshot with its comparison, for the estimate of the pause: bytes and messages per ms. */
const snapshotSpeed = { bytes: 10_000, messages: 2 };

/** A stream cannot be renamed, so one that keeps its name and its place goes through a temporary stream. */
export function legsOf({ stream, to }: ConversionChoices): readonly Leg[] {
  const from: StreamInCluster = { cluster: null, stream };
  if (to.cluster !== null || to.stream !== stream) return [{ from, to }];
  const { domain, account, name } = streamPlace(stream);
  const temporary = { cluster: null, stream: streamKey(domain, account, streamName(`${name}_CONVERTING`)) };
  return [
    { from, to: temporary },
    { from: temporary, to },
  ];
}

export function staysInAccount({ stream, to }: ConversionChoices): boolean {
  const [here, there] = [streamPlace(stream), streamPlace(to.stream)];
  return to.cluster === null && here.domain === there.domain && here.account === there.account;
}

export function planConversion(choices: ConversionChoices, facts: ConversionFacts): OrderedPlan {
  const { stream, there } = facts;
  const old = ownSettings(stream.settings);
  const legs = legsOf(choices);
  const grows = old['storage'] === 'memory' && choices.storage === 'file';
  const room = stream.bytes + (grows ? fileOverhead * stream.messages : 0);
  const copying = stream.bytes / snapshotSpeed.bytes + stream.messages / snapshotSpeed.messages;
  const isLong = copying * legs.length >= shortPause;
  const way = wayOf(choices, facts, isLong);
  const wait = shortestWait + (way === 'mirror' && legs.length === 2 ? copying : 0);
  const draft: ConversionDraft = { choices, facts, way, wait, room, free: freeOf(choices, facts) };
  const pause = Math.round(
    way === 'mirror' ? switchTime + (limitsSubjects(old) ? copying : 0) : legs.length * (restoreTime + copying),
  );
  const keepsIds = way === 'snapshot' && old['retention'] === 'limits';
  const carried = facts.consumers.filter(isCarried);
  const removal = removalOf(choices, facts);
  const plan: HandoverPlan = {
    basis: fingerprint(jsonText([way, old, stream.created ?? null, carried.map(({ name }) => name).toSorted()])),
    legs,
    steps: conversionSteps(way, legs.length),
    figures: { kind: 'convert', way, messages: stream.messages, pause, keepsIds, room, free: draft.free },
    consumers: carried.length,
    redelivered: carried.reduce((sum, one) => sum + one.delivered - floorOfSeen(one), 0),
    obstacles: conversionObstacles(draft, staysInAccount(choices)),
    notes: notesOf(draft, legs.length, isLong),
    ...(removal > 0 && { removes: { atLeast: 0, atMost: removal } }),
  };
  const order = {
    seen: identityOf(stream),
    old: jsonText(old),
    wanted: jsonText(convertedSettings(old, choices)),
    canReset: hasFeature(there.version, 'consumerReset'),
    mayStrand: false,
    consumers: [],
    untouched: [],
  };
  return { plan, order: plan.obstacles.length === 0 ? order : null };
}

/** Mirroring an interest stream or a work queue would consume it. */
function canMirror(choices: ConversionChoices, { stream: { settings }, here, isLastDeleted }: ConversionFacts) {
  const keepsAll = settings['retention'] === 'limits';
  return keepsAll && !isLastDeleted && staysInAccount(choices) && hasFeature(here.version, 'mirrorPromotion');
}

/** What a mirror would not keep. In a cluster, it remembers no IDs. */
function lostByMirror({ stream, idAge }: ConversionFacts): readonly string[] {
  return [...uncopiedBy('mirror', [stream.settings]), ...(idAge === null ? [] : ['Nats-Msg-Id'])];
}

/** Before 2.15, no snapshot can be restored within its account, and the obstacles say if a mirror would not do. */
function wayOf(choices: ConversionChoices, facts: ConversionFacts, isLong: boolean) {
  if (!canMirror(choices, facts)) return 'snapshot';
  const prefersMirror = isLong && lostByMirror(facts).length === 0;
  return prefersMirror || !hasFeature(facts.here.version, 'messageBackups') ? 'mirror' : 'snapshot';
}

/** The servers choose where the replicas go, so this is the room on the fullest of the emptiest ones. */
function freeOf({ storage, replicas }: ConversionChoices, { there, quota }: ConversionFacts): number | null {
  const onServers = there.free.map((server) => server[storage]).toSorted((a, b) => b - a)[replicas - 1];
  const limits = [onServers, quota === null ? undefined : quota / replicas].filter((one) => one !== undefined);
  return limits.length === 0 ? null : Math.max(0, Math.floor(Math.min(...limits)));
}

/** The most messages that the new retention removes at once, because no consumer has them still to process. */
function removalOf({ retention }: ConversionChoices, { stream, consumers }: ConversionFacts): number {
  const open = consumers.filter(isCarried).map(({ pending, ackPending }) => pending + ackPending);
  const old = stream.settings['retention'];
  if (retention === 'limits' || retention === old) return 0;
  if (retention === 'interest') return stream.messages - Math.max(0, ...open);
  return open.length === 0 ? 0 : stream.messages - open.reduce((sum, one) => sum + one, 0);
}

function notesOf({ choices, facts, way }: ConversionDraft, legs: number, isLong: boolean) {
  const { stream, consumers, there } = facts;
  const { retention, storage } = choices;
  const old = stream.settings;
  const isRestored = way === 'snapshot' && goWithSnapshot(consumers, convertedSettings(old, choices));
  const changed = consumers.filter(
    (one) => isCarried(one) && !(hasFeature(there.version, 'consumerReset') && isResettable(one.settings)),
  );
  const open = consumers.filter(isCarried).reduce((sum, one) => sum + one.pending + one.ackPending, 0);
  const staysQueue = retention === 'workqueue' && old['retention'] === retention;
  return notesOn(
    [
      ['failedAgain', staysQueue && consumers.some(isCarried) && stream.messages - open],
      ['becomesQueue', retention === 'workqueue' && old['retention'] !== retention],
      ['noMirror', isLong && way === 'snapshot' && canMirror(choices, facts) ? lostByMirror(facts) : []],
      ['queueKeeps', retention === 'limits' && old['retention'] !== retention],
      ['inMemory', storage === 'memory' && old['storage'] !== storage],
    ],
    [
      ['newPlace', !staysInAccount(choices)],
      ['newName', streamPlace(choices.to.stream).name !== streamPlace(choices.stream).name],
      ['temporaryName', legs === 2 && way === 'mirror'],
    ],
    [
      // A work queue holds nothing that its consumers could skip.
      ['policyChanges', isRestored || retention === 'workqueue' ? [] : changed.map((one) => one.name)],
      // Servers do not report which clients pull from a consumer.
      ['restarts', consumers.map((one) => one.name)],
    ],
  );
}
