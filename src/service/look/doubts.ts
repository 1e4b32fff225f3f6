import { approximate } from '#domain/base/count.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { FindingCandidate } from '#domain/cluster/diagnosis/finding-rule.ts';
import { raiseAfter } from '#domain/cluster/diagnosis/hysteresis.ts';
import { isSettled } from '#domain/cluster/diagnosis/meta/link-ends.ts';
import { isDetached } from '#domain/cluster/diagnosis/replicas/assets.ts';
import type { RowVerdict, RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { minFailing } from '#domain/cluster/diagnosis/work/consumer-flow.ts';
import { fillOf } from '#domain/cluster/diagnosis/work/fill.ts';
import { hasMonitorMetadata } from '#domain/cluster/diagnosis/work/metadata.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLongLived, longestWait } from '#domain/cluster/model/consumer-plan.ts';
import { linksOf, upstreamOf, type UpstreamLink } from '#domain/cluster/model/upstreams.ts';
import { thresholdFor, thresholdTable, type ThresholdName } from '#domain/session/installation/thresholds.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';

/** For how long the rules watch a cluster before they have all judged it, at most (ms). */
const watch: DurationMs = 25_000;

/** What the rules have made of one complete read. */
export interface Reading {
  readonly sources: RuleSources;
  /** By the overview's verdict, apart from what this read's own findings add to it. */
  readonly isHealthy: boolean;
  readonly candidates: readonly FindingCandidate[];
  /** Of streams and consumers, whether or not they have lasted. */
  readonly verdicts: readonly NamedVerdict[];
}

export interface NamedVerdict extends RowVerdict {
  readonly name: string;
}

/** What may only be due to servers that reply at different moments. A later read of the account can tell. */
export interface Question {
  /** `null`: it is about the meta group. */
  readonly account: AccountId | null;
  readonly isAnswered: (later: ClusterModel) => boolean;
}

/** `watch`: only time can tell whether it is a trouble, or whether the trouble passes. */
export type Doubt = Question | 'watch';

/**
 * All that keeps one read from being the answer: whatever hints at something that the rules would find, or wait out,
 * while they watch. A rule that compares readings, and can raise a finding within {@link watch}, needs its hint here.
 */
export function* doubtsAbout({ sources, isHealthy, candidates, verdicts }: Reading): Generator<Doubt> {
  const { model } = sources;
  if (!isHealthy || candidates.some(mustLast) || verdicts.some(mustBeConfirmed)) yield 'watch';
  if (hasShortWait(sources) || hasRestlessServer(sources) || areClocksApart(sources)) yield 'watch';
  if (sources.refusedSignIns()?.some(({ isProbe }) => !isProbe)) yield 'watch';
  yield* aboutMetaGroups(model);
  for (const stream of model.streams.values()) yield* aboutStream(sources, stream);
  for (const consumer of model.consumers.values()) {
    const stream = model.streams.get(consumer.stream);
    if (stream) yield* aboutConsumer(sources, consumer, stream);
  }
}

/** Advice raises no alarm. A warning that must last for minutes is only listed, however the watch would end. */
function mustLast(candidate: FindingCandidate): boolean {
  const { severity, holdFor = 0, raiseAfter: runs = raiseAfter } = candidate;
  if (holdFor > watch) return outlastsWatch(candidate);
  return holdFor > 0 || (runs > 1 && severity !== 'advice');
}

/** A queue that is read slowly is a little short of its limit at most reads. */
function mustBeConfirmed({ code, holdFor = 0 }: RowVerdict): boolean {
  return (holdFor > 0 && holdFor <= watch) || code === 'streamNearlyFull';
}

/** It would be an incident if it lasted, which no watch is long enough to show. */
export function outlastsWatch({ severity, holdFor = 0 }: RowVerdict): boolean {
  return holdFor > watch && (severity === 'P1' || severity === 'P2');
}

const waits = Object.keys(thresholdTable).filter((name): name is ThresholdName => /-(for|after|window)$/.test(name));

/** The other hints rely on the defaults, all of which are longer than the watch. */
function hasShortWait({ thresholds, model }: RuleSources): boolean {
  const own = [...model.streams.values(), ...model.consumers.values()].map(({ config }) => config);
  return [null, ...own.filter(hasMonitorMetadata)].some((config) =>
    waits.some((name) => thresholdFor(thresholds, name, config) <= watch),
  );
}

/** One that has just started may be in a loop. Its count of slow consumers does not tell when the last one was. */
function hasRestlessServer(sources: RuleSources): boolean {
  return [...sources.model.servers.values()].some(
    ({ name, presence, upSince, health, load }) =>
      presence.kind !== 'answering' ||
      presence.late !== undefined ||
      (upSince !== null && !isSettled(sources, name)) ||
      health?.ok === false ||
      (load?.slowConsumers ?? 0) > 0,
  );
}

function areClocksApart({ facts, thresholds }: RuleSources): boolean {
  const stamps = [...facts.servers.values()].flatMap(({ statsz }) => statsz[0]?.stamp ?? []);
  const offsets = stamps.map(({ time, at }) => time - at);
  return Math.max(...offsets) - Math.min(...offsets) >= thresholdFor(thresholds, 'clock-skew-warn');
}

/** A lag that lasts shows in the later verdict. */
const byVerdict = () => true;

function* aboutMetaGroups({ metas, now }: ClusterModel): Generator<Doubt> {
  for (const { leadership, peers } of metas.values()) {
    // A new leader may be one of many.
    if (leadership.kind !== 'led' || now - (leadership.since ?? 0) < watch) yield 'watch';
    if (peers.some(({ log }) => log.kind === 'behind')) yield { account: null, isAnswered: byVerdict };
  }
}

function* aboutStream(sources: RuleSources, stream: StreamModel): Generator<Doubt> {
  const { key, account, health, flux, replicas } = stream;
  const isFull = sources.balances.streamLedgers.get(key)?.full != null;
  if (health !== 'healthy' || flux !== undefined || isFull || replicas.some(isDetached)) yield 'watch';
  if (replicas.some(({ isDamaged }) => isDamaged)) yield 'watch';
  if (replicas.some(({ shortfall }) => shortfall)) yield { account, isAnswered: byVerdict };
  if (replicas.some(({ log, state }) => log.kind === 'behind' || (state && state.lastSeq !== stream.state?.lastSeq)))
    yield { account, isAnswered: byVerdict };
  const links = linksOf(stream);
  const hasOneWayIn = links.length === 1 && stream.config?.subjects.length === 0;
  for (const link of links) yield* aboutLink(sources, stream, link, hasOneWayIn);
}

/** A link may report no lag while messages wait for it, so the two streams are compared. */
function* aboutLink(
  { model, balances }: RuleSources,
  copy: StreamModel,
  link: UpstreamLink,
  isOnlyWayIn: boolean,
): Generator<Doubt> {
  const upstream = upstreamOf(model, copy, link, balances.copies.imports);
  if (!upstream?.state || !copy.state || link.lag > 0 || link.active === null) {
    yield 'watch';
    return;
  }
  const written = upstream.state.lastTime ?? 0;
  // What arrives in another way hides a link that brings nothing, or brings it twice.
  if (!isOnlyWayIn && model.now - written < watch) yield 'watch';
  const mirrored = link.kind === 'mirror' ? copy.state.lastSeq : 0;
  const hasCopied = ({ streams }: ClusterModel) => (streams.get(copy.key)?.state?.lastTime ?? 0) >= written;
  const isNotBeyond = ({ streams }: ClusterModel) => (streams.get(upstream.key)?.state?.lastSeq ?? 0) >= mirrored;
  if (!hasCopied(model)) yield { account: copy.account, isAnswered: hasCopied };
  if (!isNotBeyond(model)) yield { account: upstream.account, isAnswered: isNotBeyond };
}

function* aboutConsumer(sources: RuleSources, consumer: ConsumerModel, stream: StreamModel): Generator<Doubt> {
  const { group, delivered } = consumer;
  if (group.leadership.kind !== 'led' || isStandingStill(sources.model, consumer) || mayGiveUp(consumer)) yield 'watch';
  if (mayLose(sources, consumer, stream)) yield 'watch';
  const isNotAhead = ({ streams }: ClusterModel) =>
    delivered.consumerSeq === 0 || delivered.streamSeq <= (streams.get(stream.key)?.state?.lastSeq ?? 0);
  if (!isNotAhead(sources.model)) yield { account: stream.account, isAnswered: isNotAhead };
}

/** It gets no messages, or gets the same ones again and again. Its rule needs a minute to tell. */
export function isStandingStill({ now, streams }: ClusterModel, consumer: ConsumerModel): boolean {
  const { delivery, config, stream, created, ackFloor, ackPending, redelivered, pending } = consumer;
  if (config === null || !isLongLived(config)) return false;
  if (delivery !== 'open') return true;
  if (redelivered === 0 || ackPending === 0 || (!pending && ackPending < minFailing)) return false;
  const serverNow = now - (streams.get(stream)?.clockShift ?? 0);
  return serverNow - (ackFloor.lastActive ?? created ?? serverNow) > watch + 2 * longestWait(consumer);
}

function mayGiveUp({ config, redelivered, ackPending }: ConsumerModel): boolean {
  const limit = config?.maxDeliver ?? 'unlimited';
  return limit !== 'unlimited' && limit > 0 && (redelivered > 0 || (limit === 1 && ackPending > 0));
}

/** Whether a setting of the stream is about to remove messages that the consumer has not processed. */
function mayLose({ model, thresholds }: RuleSources, consumer: ConsumerModel, stream: StreamModel): boolean {
  const { config, state, name, clockShift } = stream;
  // A bucket replaces and expires its values on purpose.
  if (!config || !state || bucketOf(name) !== null || (!consumer.pending && !consumer.ackPending)) return false;
  const { maxMessagesPerSubject, maxAge, discard, other } = config;
  if (maxMessagesPerSubject !== 'unlimited' || other['allow_msg_ttl'] === true || other['allow_rollup_hdrs'] === true)
    return true;
  const near = thresholdFor(thresholds, 'unread-warn', consumer.config, config);
  const oldest = model.now - clockShift - (state.firstTime ?? model.now);
  const isExpiring = maxAge !== 'unlimited' && oldest + watch >= near * maxAge;
  const isDisplacing = discard === 'old' && (fillOf(stream)?.share ?? 0) >= near;
  const [first, last] = [approximate(state.firstSeq), approximate(state.lastSeq)];
  /** The share of the stream that goes before the consumer's messages do. */
  const lead = (approximate(consumer.ackFloor.streamSeq) + 1 - first) / Math.max(1, last + 1 - first);
  return (isExpiring || isDisplacing) && (lead <= 1 - near || lead * oldest <= watch);
}
