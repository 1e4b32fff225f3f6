/** Asks the servers what a plan rests on. */
import { damagedOn } from '#domain/actions/preconditions/group.ts';
import { approximate } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isAssetName, isSendable, isSubject } from '#domain/base/subjects.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isStopped, type CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import { failoverMarkIn } from '#domain/cluster/model/failover-mark.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { headerValue } from '#domain/failures/copy-headers.ts';
import { firstNeeded, floorOfSeen, isCarried, lacksFloor } from '#domain/handovers/consumers.ts';
import type {
  ComeBackChoices,
  ConversionChoices,
  FailoverChoices,
  HandoverChoices,
  StreamInCluster,
} from '#domain/handovers/handover.ts';
import type { OriginNote } from '#domain/handovers/origin-note.ts';
import { hasDisplacingLimit, inflowOf, unreadOf, type Volume } from '#domain/handovers/pause-room.ts';
import { refusedPlan, type OrderedPlan, type SeenStream } from '#domain/handovers/plan.ts';
import { planComeBack } from '#domain/handovers/plan-come-back.ts';
import { legsOf, planConversion, staysInAccount } from '#domain/handovers/plan-conversion.ts';
import { planFailover, subjectsOf, type KnownOrigin } from '#domain/handovers/plan-failover.ts';
import { settingsIn, textsIn } from '#domain/handovers/settings.ts';
import { sleep } from '#lib/waiting.ts';
import { hasFeature } from '#domain/base/version.ts';
import { accountInfoReply } from '#wire/account-usage.ts';
import { namesPage } from '#wire/ops/account.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from '#commands/messages/message.ts';
import { mayCloseLink } from '#commands/messages/request-message.ts';
import { batchBytes, scanLeader } from '#commands/messages/scan-forward.ts';
import { firstUnshared } from './come-back-steps.ts';
import { HandoverStream } from './handover-stream.ts';
import type { HandoverSite } from './site.ts';
import { attempt, must, type HandoverAttempt } from './step-error.ts';

export interface PlanHost {
  readonly deps: PipelineDeps;
  readonly siteOf: (cluster: string | null) => HandoverSite;
  /** The links into and out of a stream. */
  readonly linksOf: (stream: StreamKey) => readonly CopyBalance[];
  readonly noteOf: (mirror: StreamKey) => OriginNote | undefined;
}

/** A person is waiting, so a request is repeated only briefly (ms). */
const timeout: DurationMs = 1000;
/** So many of its last messages show whether a stream's publishers use IDs. */
const idSample = 20;

export function readPlan(host: PlanHost, choices: HandoverChoices): HandoverAttempt<OrderedPlan> {
  return attempt(() => {
    if (choices.kind === 'convert') return readConversion(host, choices);
    return choices.kind === 'failOver' ? readFailover(host, choices) : readComeBack(host, choices);
  });
}

function streamAt({ deps: { clock, signal }, siteOf }: PlanHost, { cluster, stream }: StreamInCluster): HandoverStream {
  return new HandoverStream(siteOf(cluster), stream, { clock, signal, timeout });
}

const own = (host: PlanHost, stream: StreamKey) => streamAt(host, { cluster: null, stream });

function copiesOf({ linksOf }: PlanHost, stream: StreamKey): readonly string[] {
  return linksOf(stream).flatMap((link) => (link.upstream === stream ? streamPlace(link.stream).name : []));
}

async function readConversion(host: PlanHost, choices: ConversionChoices): Promise<OrderedPlan> {
  const from = own(host, choices.stream);
  const to = streamAt(host, choices.to);
  if (!isAssetName(to.place.name) || !isSendable(to.place.name)) return refusedPlan('badName');
  // Under traffic, a follower is reported as behind now and then.
  const stream = (await from.until(({ isSettled }) => isSettled)) ?? (await from.look());
  const copy = streamAt(host, legsOf(choices)[0]?.to ?? choices.to);
  const [consumers, namesake, overlapping, quota, isLastGone, idAge, inflow] = await Promise.all([
    from.consumers(),
    copy.find(),
    listenersOf(to, staysInAccount(choices) ? [] : textsIn(stream.settings['subjects'])),
    quotaOf(to, choices),
    isLastDeleted(host.deps, from, stream),
    readIdAge(host.deps, from, stream),
    readInflow(from, stream, [stream.settings]),
  ]);
  const row = host.deps.model()?.streams.get(from.key);
  return planConversion(choices, {
    stream,
    consumers,
    isLastDeleted: isLastGone,
    idAge,
    inflow,
    damaged: row ? damagedOn(row) : [],
    here: await from.site.facts(from.place),
    there: await to.site.facts(to.place),
    quota,
    takenNames: namesake === null ? [] : [copy.place.name],
    overlapping,
    copies: copiesOf(host, from.key),
  });
}

/** It is measured, which takes a second, only if a stream with one of these settings could discard a message. */
async function readInflow(
  stream: HandoverStream,
  earlier: SeenStream,
  settings: readonly JsonObject[],
): Promise<Volume> {
  if (!settings.some(hasDisplacingLimit)) return { messages: 0, bytes: 0 };
  const { clock, signal } = stream.wait;
  const since = clock.now();
  await sleep(clock, 1000, signal);
  return inflowOf(earlier, await stream.look(), clock.now() - since);
}

/** Where reading the last message could close a leaf node's link, any gap counts, because a snapshot is right in either case. */
async function isLastDeleted(
  deps: PipelineDeps,
  stream: HandoverStream,
  { messages, firstSeq, lastSeq }: SeenStream,
): Promise<boolean> {
  if (messages === 0 || messages === lastSeq + 1 - firstSeq) return false;
  if (await mayCloseLink(deps, stream.key)) return true;
  // A later message may have taken its place.
  return (
    must(await getMessage(deps, stream.place, { seq: lastSeq })) === null && (await stream.look()).lastSeq === lastSeq
  );
}

/** Messages that cannot be read count as having just come with IDs. */
async function readIdAge(deps: PipelineDeps, { key, place }: HandoverStream, { lastSeq }: SeenStream) {
  const last = { from: Math.max(1, lastSeq + 1 - idSample), upTo: lastSeq, filter: '' };
  const read = await scanLeader(deps, place, { ...last, maxMessages: idSample, maxBytes: batchBytes }, deps.signal);
  if (!read.ok) return 0;
  const newest = read.value.messages.findLast((message) => headerValue(message, 'Nats-Msg-Id') !== null);
  return newest ? deps.clock.now() - newest.time - (deps.model()?.streams.get(key)?.clockShift ?? 0) : null;
}

/** The streams in the same account and domain that listen on any of these subjects. */
async function listenersOf(stream: HandoverStream, subjects: readonly string[]): Promise<readonly string[]> {
  const names = new Set<string>();
  for (const subject of subjects.filter(isSubject)) {
    const listed = await stream.ask(() => stream.client.list(['STREAM', 'NAMES'], namesPage, { query: { subject } }));
    for (const name of listed.items) names.add(name);
  }
  return [...names];
}

async function quotaOf(stream: HandoverStream, { storage, replicas }: ConversionChoices): Promise<number | null> {
  const { tiers } = await stream.ask(() => stream.client.request(['INFO'], '', accountInfoReply));
  const limits = tiers.find(({ tier }) => tier === null || tier === `R${String(replicas)}`);
  if (limits === undefined) return 0;
  const [limit, used] = storage === 'file' ? [limits.maxStorage, limits.storage] : [limits.maxMemory, limits.memory];
  // The limit of a tier is for one replica of each stream, while its usage counts them all.
  return limit === 'unlimited' ? null : approximate(limit) * (limits.tier === null ? 1 : replicas) - approximate(used);
}

async function readFailover(host: PlanHost, choices: FailoverChoices): Promise<OrderedPlan> {
  const stream = own(host, choices.stream);
  const link = host.linksOf(stream.key).find((one) => one.stream === stream.key);
  const note = host.noteOf(stream.key);
  const key = link?.upstream ?? note?.origin;
  // The mirror is read first. What a limit has removed from it by then has been removed from the origin too.
  const mirror = await stream.look();
  const reached =
    key === undefined || link?.outOfView === 'upstream'
      ? null
      : await attempt(() => readOrigin(own(host, key), mirror));
  const remembered = note && { ...note, stream: note.origin, settings: settingsIn(note.settings) };
  const origin = (reached?.ok ? reached.value : null) ?? remembered ?? null;
  const [consumers, listeners] = await Promise.all([
    stream.consumers(),
    listenersOf(stream, subjectsOf(choices, origin)),
  ]);
  const nameThere = origin && streamPlace(origin.stream);
  const isBeside = nameThere?.domain === stream.place.domain && nameThere.account === stream.place.account;
  return planFailover(choices, {
    mirror,
    here: await stream.site.facts(stream.place),
    consumers: consumers.map(({ name }) => name),
    origin,
    isCopying: link !== undefined && !isStopped(link.state),
    overlapping: listeners.filter((name) => !isBeside || name !== nameThere.name),
  });
}

/** `null`: it is too old to pause its consumers. */
async function readOrigin(origin: HandoverStream, mirror: SeenStream): Promise<KnownOrigin | null> {
  const seen = await origin.look();
  const carried = (await origin.consumers()).filter(isCarried);
  if (!(await canPause(origin))) return null;
  const inflow = await readInflow(origin, seen, [seen.settings, mirror.settings]);
  const needed = Math.max(seen.firstSeq, firstNeeded(carried, seen.lastSeq), 1);
  return {
    stream: origin.key,
    settings: seen.settings,
    lastSeq: seen.lastSeq,
    consumers: carried.map((one) => ({
      name: one.name,
      settings: jsonText(one.settings),
      floor: floorOfSeen(one),
      delivered: one.delivered,
    })),
    firstNeeded: needed,
    load: { unread: unreadOf(seen, needed), inflow },
    withoutFloor: carried.filter(lacksFloor).map(({ name }) => name),
    seenAt: null,
  };
}

async function canPause({ site, place }: HandoverStream): Promise<boolean> {
  return hasFeature((await site.facts(place)).version, 'consumerPause');
}

async function readComeBack(host: PlanHost, choices: ComeBackChoices): Promise<OrderedPlan> {
  const stream = own(host, choices.stream);
  const promoted = await stream.look();
  const mark = failoverMarkIn(promoted.settings['metadata']);
  if (mark === null) return refusedPlan('notPromoted');
  const old = own(host, mark.origin);
  const origin = await old.find();
  if (origin === null || origin.settings['mirror'] !== undefined) return refusedPlan('originGone');
  const facts = { mark, promoted, origin, canPause: await canPause(old) };
  if (choices.until === 'close') {
    // Closing is urgent, so nothing else may stand in its way. The sequence only narrows a figure of the plan.
    const first = await attempt(() => firstUnshared(host.deps, mark));
    return planComeBack(choices, { ...facts, firstUnshared: first.ok ? first.value : 0, ownConsumers: [], copies: [] });
  }
  const [first, theirs, ours] = await Promise.all([
    firstUnshared(host.deps, mark),
    old.consumers(),
    stream.consumers(),
  ]);
  const ownConsumers = theirs.filter((one) => isCarried(one) && !ours.some(({ name }) => name === one.name));
  return planComeBack(choices, {
    ...facts,
    firstUnshared: first,
    ownConsumers: ownConsumers.map(({ name }) => name),
    copies: copiesOf(host, mark.origin).filter((name) => name !== stream.place.name),
  });
}
