/** Asks the servers what a plan rests on. */
import { damagedOn } from '#domain/actions/preconditions/group.ts';
import { approximate } from '#domain/base/count.ts';
import { streamPlace, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import { isAssetName, isSendable, isSubject } from '#domain/base/subjects.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isStopped, type CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import { failoverMarkIn } from '#domain/cluster/model/failover-mark.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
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
import { ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { hasFeature } from '#domain/base/version.ts';
import { accountInfoReply } from '#wire/account-usage.ts';
import { namesReply } from '#wire/ops/handover.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from '#commands/messages/message.ts';
import { mayCloseLink } from '#commands/messages/request-message.ts';
import { firstUnshared } from './come-back-steps.ts';
import type { HandoverSite } from './site.ts';
import { failedRequest, SiteStream, type HandoverAttempt } from './site-stream.ts';

export interface PlanHost {
  readonly deps: PipelineDeps;
  readonly siteOf: (cluster: string | null) => HandoverSite;
  /** The links into and out of a stream. */
  readonly linksOf: (stream: StreamKey) => readonly CopyBalance[];
  readonly noteOf: (mirror: StreamKey) => OriginNote | undefined;
  /** The applications of an account that receive messages. `null`: the servers do not say. */
  readonly clientsOf: (account: AccountId) => Promise<readonly string[] | null>;
}

/** A person is waiting, so a request is repeated only briefly (ms). */
const patience: DurationMs = 1000;

export function readPlan(host: PlanHost, choices: HandoverChoices): HandoverAttempt<OrderedPlan> {
  if (choices.kind === 'convert') return readConversion(host, choices);
  return choices.kind === 'failOver' ? readFailover(host, choices) : readComeBack(host, choices);
}

function streamAt({ deps, siteOf }: PlanHost, { cluster, stream }: StreamInCluster): SiteStream {
  return new SiteStream(siteOf(cluster), stream, {
    clock: deps.clock,
    signal: new AbortController().signal,
    ms: patience,
  });
}

const own = (host: PlanHost, stream: StreamKey) => streamAt(host, { cluster: null, stream });

function copiesOf({ linksOf }: PlanHost, stream: StreamKey): readonly string[] {
  return linksOf(stream).flatMap((link) => (link.upstream === stream ? streamPlace(link.stream).name : []));
}

async function readConversion(host: PlanHost, choices: ConversionChoices): HandoverAttempt<OrderedPlan> {
  const [from, to] = [own(host, choices.stream), streamAt(host, choices.to)];
  if (!isAssetName(to.place.name) || !isSendable(to.place.name)) return ok(refusedPlan('badName'));
  // Under traffic, a follower is reported as behind now and then.
  const settled = await from.settled();
  const stream = !settled.ok && settled.error.kind === 'replicasBehind' ? await from.look() : settled;
  if (!stream.ok) return stream;
  const { settings } = stream.value;
  const [first] = legsOf(choices);
  const copy = streamAt(host, first?.to ?? choices.to);
  const [consumers, namesake, listeners, quota, last, inflow] = await Promise.all([
    from.consumers(),
    copy.find(),
    listenersOf(to, staysInAccount(choices) ? [] : textsIn(settings['subjects'])),
    quotaOf(to, choices),
    isLastDeleted(host.deps, from, stream.value),
    readInflow(from, stream.value, [settings]),
  ]);
  if (!consumers.ok) return consumers;
  if (!namesake.ok) return namesake;
  if (!listeners.ok) return listeners;
  if (!quota.ok) return quota;
  if (!last.ok) return last;
  if (!inflow.ok) return inflow;
  const row = host.deps.model()?.streams.get(from.key);
  return ok(
    planConversion(choices, {
      stream: stream.value,
      consumers: consumers.value,
      isLastDeleted: last.value,
      inflow: inflow.value,
      damaged: row ? damagedOn(row) : [],
      here: await from.site.facts(from.place),
      there: await to.site.facts(to.place),
      quota: quota.value,
      takenNames: namesake.value === null ? [] : [copy.place.name],
      overlapping: listeners.value,
      copies: copiesOf(host, from.key),
      clients: await host.clientsOf(from.place.account),
    }),
  );
}

/** It is measured, which takes a second, only if a stream with one of these settings could discard a message. */
async function readInflow(
  stream: SiteStream,
  earlier: SeenStream,
  settings: readonly JsonObject[],
): HandoverAttempt<Volume> {
  if (!settings.some(hasDisplacingLimit)) return ok({ messages: 0, bytes: 0 });
  const { clock } = stream.patience;
  const since = clock.now();
  await sleep(clock, 1000);
  const later = await stream.look();
  return later.ok ? ok(inflowOf(earlier, later.value, clock.now() - since)) : later;
}

/** Where reading the last message could close a leaf node's link, any gap counts, because a snapshot is right in either case. */
async function isLastDeleted(
  deps: PipelineDeps,
  stream: SiteStream,
  { messages, firstSeq, lastSeq }: SeenStream,
): HandoverAttempt<boolean> {
  if (messages === 0 || messages === lastSeq + 1 - firstSeq) return ok(false);
  if (await mayCloseLink(deps, stream.key)) return ok(true);
  const last = await getMessage(deps, stream.place, { seq: lastSeq });
  return last.ok ? ok(last.value === null) : failedRequest(last.error);
}

/** The streams in the same account and domain that listen on any of these subjects. */
async function listenersOf(stream: SiteStream, subjects: readonly string[]): HandoverAttempt<readonly string[]> {
  const names = new Set<string>();
  for (const subject of subjects.filter(isSubject)) {
    const listed = await stream.read(['STREAM', 'NAMES'], { subject }, namesReply);
    if (!listed.ok) return listed;
    for (const name of listed.value) names.add(name);
  }
  return ok([...names]);
}

async function quotaOf(stream: SiteStream, { storage, replicas }: ConversionChoices): HandoverAttempt<number | null> {
  const info = await stream.read(['INFO'], null, accountInfoReply);
  if (!info.ok) return info;
  const limits = info.value.tiers.find(({ tier }) => tier === null || tier === `R${String(replicas)}`);
  if (limits === undefined) return ok(0);
  const [limit, used] = storage === 'file' ? [limits.maxStorage, limits.storage] : [limits.maxMemory, limits.memory];
  // The limit of a tier is for one replica of each stream, while its usage counts them all.
  return ok(
    limit === 'unlimited' ? null : approximate(limit) * (limits.tier === null ? 1 : replicas) - approximate(used),
  );
}

async function readFailover(host: PlanHost, choices: FailoverChoices): HandoverAttempt<OrderedPlan> {
  const stream = own(host, choices.stream);
  const link = host.linksOf(stream.key).find((one) => one.stream === stream.key);
  const note = host.noteOf(stream.key);
  const key = link?.upstream ?? note?.origin;
  // The mirror is read first. What a limit has removed from it by then has been removed from the origin too.
  const mirror = await stream.look();
  if (!mirror.ok) return mirror;
  const reached =
    key === undefined || link?.outOfView === 'upstream' ? null : await reachOrigin(own(host, key), mirror.value);
  const remembered = note && { ...note, stream: note.origin, settings: settingsIn(note.settings) };
  const origin = reached ?? remembered ?? null;
  const [consumers, listeners] = await Promise.all([
    stream.consumers(),
    listenersOf(stream, subjectsOf(choices, origin)),
  ]);
  if (!consumers.ok) return consumers;
  if (!listeners.ok) return listeners;
  const nameThere = origin && streamPlace(origin.stream);
  const isBeside = nameThere?.domain === stream.place.domain && nameThere.account === stream.place.account;
  return ok(
    planFailover(choices, {
      mirror: mirror.value,
      here: await stream.site.facts(stream.place),
      consumers: consumers.value.map(({ name }) => name),
      origin,
      isCopying: link !== undefined && !isStopped(link.state),
      overlapping: listeners.value.filter((name) => !isBeside || name !== nameThere.name),
    }),
  );
}

/** `null`: it does not respond to the account's user, or is too old to pause its consumers. */
async function reachOrigin(origin: SiteStream, mirror: SeenStream): Promise<KnownOrigin | null> {
  const seen = await origin.look();
  const consumers = seen.ok ? await origin.consumers() : seen;
  if (!seen.ok || !consumers.ok || !hasFeature((await origin.site.facts(origin.place)).version, 'consumerPause'))
    return null;
  const inflow = await readInflow(origin, seen.value, [seen.value.settings, mirror.settings]);
  if (!inflow.ok) return null;
  const carried = consumers.value.filter(isCarried);
  const needed = Math.max(seen.value.firstSeq, firstNeeded(carried, seen.value.lastSeq), 1);
  return {
    stream: origin.key,
    settings: seen.value.settings,
    lastSeq: seen.value.lastSeq,
    consumers: carried.map((one) => ({
      name: one.name,
      settings: jsonText(one.settings),
      floor: floorOfSeen(one),
      delivered: one.delivered,
    })),
    firstNeeded: needed,
    load: { unread: unreadOf(seen.value, needed), inflow: inflow.value },
    withoutFloor: carried.filter(lacksFloor).map(({ name }) => name),
    seenAt: null,
  };
}

async function readComeBack(host: PlanHost, choices: ComeBackChoices): HandoverAttempt<OrderedPlan> {
  const stream = own(host, choices.stream);
  const promoted = await stream.look();
  if (!promoted.ok) return promoted;
  const mark = failoverMarkIn(promoted.value.settings['metadata']);
  if (mark === null) return ok(refusedPlan('notPromoted'));
  const old = own(host, mark.origin);
  const origin = await old.find();
  if (!origin.ok) return origin;
  if (origin.value === null || origin.value.settings['mirror'] !== undefined) return ok(refusedPlan('originGone'));
  const streams = { mark, promoted: promoted.value, origin: origin.value };
  const canPause = hasFeature((await old.site.facts(old.place)).version, 'consumerPause');
  const first = await firstUnshared(host.deps, mark);
  if (choices.until === 'close') {
    // Closing is urgent, so nothing else may stand in its way. The sequence only narrows a figure of the plan.
    const facts = { ...streams, canPause, firstUnshared: first.ok ? first.value : 0, ownConsumers: [], copies: [] };
    return ok(planComeBack(choices, facts));
  }
  const [theirs, ours] = await Promise.all([old.consumers(), stream.consumers()]);
  if (!first.ok) return first;
  if (!theirs.ok) return theirs;
  if (!ours.ok) return ours;
  const ownConsumers = theirs.value.filter(
    (one) => isCarried(one) && !ours.value.some(({ name }) => name === one.name),
  );
  return ok(
    planComeBack(choices, {
      ...streams,
      canPause,
      firstUnshared: first.value,
      ownConsumers: ownConsumers.map(({ name }) => name),
      copies: copiesOf(host, mark.origin).filter((name) => name !== stream.place.name),
    }),
  );
}
