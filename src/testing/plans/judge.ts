/** Compares what a plan named, and what its outcome claimed, with what happened on the servers. */
import { isHandover, isOfInterest, keysOf, streamChangeOf, streamSettings, type Settings, type Wish } from './case.ts';
import { isReplaced, wasSent, type Evidence, type FoundLoss } from './evidence.ts';
import { holdersOf, reasonOfKill, wasOnlyInKilledMemory } from './kill-losses.ts';
import { goneMessages, listed, lossesIn } from './losses.ts';
import { isRemovedByChange } from './removal-rules.ts';

export interface Breach {
  readonly rule:
    | 'unnamedLoss'
    | 'verifiedAfterLoss'
    | 'tooMany'
    | 'tooFew'
    | 'falseAlarm'
    | 'configuration'
    | 'unconfirmed';
  readonly text: string;
}

export interface PlanVerdict {
  readonly breaches: readonly Breach[];
  /** Why each of the other losses is not held against the plan. */
  readonly excuses: readonly string[];
}

export function judge(evidence: Evidence): PlanVerdict {
  // Nobody has confirmed anything for a stream that was created again, so it must be as if no request had been sent.
  const isSpared = isReplaced(evidence) && evidence.case.wish.kind !== 'streamCreate';
  const { breaches, excuses } = judgeSent(isSpared ? { ...evidence, outcome: null } : evidence);
  const isUnconfirmed = isSpared && evidence.case.intrusion?.afterRequests === 0 && wasSent(evidence);
  const unconfirmed = { rule: 'unconfirmed', text: 'it was sent to another stream of the same name' } as const;
  return { breaches: isUnconfirmed ? [unconfirmed, ...breaches] : breaches, excuses };
}

function judgeSent(evidence: Evidence): PlanVerdict {
  const { outcome } = evidence;
  const losses = lossesIn(evidence);
  const verdicts = losses.map((loss) => judgeLoss(evidence, loss));
  const isAlarm = outcome?.kind === 'notVerified' && outcome.reason === 'dataMissing';
  const hasLostMessages = losses.some(({ kind }) => kind === 'messages') || wasOnlyInKilledMemory(evidence, null);
  const breaches: readonly Breach[] = [
    ...verdicts.filter((one) => typeof one !== 'string'),
    ...(isAlarm && losses.length === 0 && !hasOtherGround(evidence)
      ? [{ rule: 'falseAlarm', text: 'nothing is missing' } as const]
      : []),
    // After a loss, the messages that are gone no longer show what the change removed.
    ...(hasLostMessages ? [] : outOfBounds(evidence)),
    ...misconfigured(evidence),
  ];
  return { breaches, excuses: verdicts.filter((one) => typeof one === 'string') };
}

/**
 * An alarm is true without a lasting loss if the replicas differ by messages that nobody needs, if the sequences went
 * back and a limit has since hidden that, or if a consumer started again, at its ack floor or with its server's memory.
 */
function hasOtherGround(evidence: Evidence): boolean {
  const { before, after, ledger, case: scene } = evidence;
  const sequences = ledger.published.flatMap(({ seq }) => seq ?? []);
  if (new Set(sequences).size < sequences.length) return true;
  const contents = after.replicas.map(({ messages, firstSeq }) =>
    messages === 0 ? '' : `${messages} from ${firstSeq}`,
  );
  if (new Set(contents).size > 1) return true;
  if (scene.readers.some(({ name }) => wasOnlyInKilledMemory(evidence, name))) return true;
  const [old = [], now = []] = [before, after].map(({ replicas }) => replicas.flatMap(({ consumers }) => consumers));
  return now.some((one) =>
    old.some((was) => was.name === one.name && was.ackPending > 0 && one.delivered < was.delivered),
  );
}

/** Returns a breach, or the excuse. */
function judgeLoss(evidence: Evidence, loss: FoundLoss): Breach | string {
  const { plan, outcome, kill, times, case: scene } = evidence;
  const { effect, backsUp = false, losesPositions = [] } = plan;
  if (wasSent(evidence)) {
    if (effect?.kind === 'serverGoes' && effect.lost.some(({ name }) => name === scene.name))
      return 'the plan named the stream';
    if (scene.wish.kind === 'streamCancelMove' && plan.removes !== undefined) return 'the plan named the old replica';
    if (scene.retention === 'interest' && plan.removes?.upstreams !== undefined) return 'the plan named the upstream';
    if (loss.consumer !== null && losesPositions.includes(keysOf(scene.name, loss.consumer).consumer))
      return 'the plan named the consumer';
  }
  // The round has started this move itself, without the care that Conclave takes for an interest stream.
  if (!wasSent(evidence) && scene.wish.kind === 'streamCancelMove' && scene.retention === 'interest')
    return 'the move of an interest stream that was not cancelled';
  if (isStillCopying(evidence, loss)) return unfinishedCopy;
  const isVerified = outcome?.kind === 'verified';
  const isOfNewReplica = loss.kind === 'replica' && loss.server !== undefined && !scene.members.includes(loss.server);
  // Before 2.11, a new replica of an R1 stream can start at a message that arrives before its copy has begun.
  const isScaling = 'num_replicas' in streamChangeOf(scene.wish);
  const mayStartLate = backsUp && isScaling && scene.members.length === 1 && /^2\.(9|10)\./.test(evidence.version);
  const mayDiscard = isOfInterest(scene) && !plan.detour;
  if ((mayDiscard || mayStartLate) && isOfNewReplica && !isVerified)
    return 'a new replica lacks messages, and the change was not verified';
  const isKillDuring = wasSent(evidence) && kill !== null && kill.at <= times.ended;
  // A move can also be lost in a crash soon after it, and on 2.11 any change can.
  const isBrief = isScaling && !evidence.version.startsWith('2.11.');
  const isAtRisk = backsUp && (isBrief ? isKillDuring : wasSent(evidence) && kill !== null);
  const excuse = reasonOfKill(evidence, loss) ?? (isAtRisk ? 'the plan named a backup' : null);
  if (excuse === null) return { rule: isVerified ? 'verifiedAfterLoss' : 'unnamedLoss', text: loss.text };
  const isChecked = changesPeers(scene.wish) || (loss.kind === 'replica' && deletesOriginal(scene.wish));
  const vouches = isVerified && isChecked && isKillDuring && couldBeSeen(evidence, loss);
  return vouches ? { rule: 'verifiedAfterLoss', text: `${loss.text}; ${excuse}` } : excuse;
}

export const unfinishedCopy = 'a new replica had not caught up, and the change was not verified';

/** A new replica that is behind has lost nothing, unlike one that is at the last sequence and still lacks messages. */
function isStillCopying({ outcome, kill, after, case: scene }: Evidence, { kind, server = '' }: FoundLoss): boolean {
  if (kind !== 'replica' || kill === null || outcome?.kind !== 'notVerified') return false;
  const own = after.replicas.find((one) => one.server === server)?.lastSeq ?? 0;
  return !scene.members.includes(server) && after.replicas.some(({ lastSeq }) => lastSeq > own);
}

/** What the killed server alone has lost shows only when it is back. Conclave cannot know of later acknowledgements. */
function couldBeSeen({ kill, times, after, version }: Evidence, loss: FoundLoss): boolean {
  if (loss.kind === 'recentAcks') return false;
  const places = loss.server === undefined ? holdersOf(after, loss.consumer) : [loss.server];
  // On 2.11, a stream that no server lists any more was last on the one that crashed and forgot it.
  const isForgotten = version.startsWith('2.11.') && after.failure !== undefined && after.replicas.length === 0;
  const isOnKilled = isForgotten || (places.length > 0 && places.every((server) => kill?.servers.includes(server)));
  return !isOnKilled || times.ended > (kill?.backAt ?? Infinity);
}

function changesPeers(wish: Wish): boolean {
  if (wish.kind === 'streamUpdate') return wish.setting === 'replicas' || wish.setting === 'placement';
  return wish.kind === 'streamMove' || wish.kind === 'streamScale' || wish.kind === 'streamPeerRemove';
}

function deletesOriginal({ kind }: Wish): boolean {
  return kind === 'streamConvert' || kind === 'originComeBack';
}

/** The bounds are of the messages stored at the plan. One that only later traffic or time removed may be counted or not. */
function outOfBounds(evidence: Evidence): readonly Breach[] {
  const { plan, outcome, firstOfTraffic, idsAfterPlan, intruded } = evidence;
  const { atLeast, atMost } = (wasSent(evidence) ? plan.removes : undefined) ?? { atLeast: 0, atMost: 0 };
  const gone = goneMessages(evidence).filter(({ id }) => id < firstOfTraffic);
  const byChange = gone.filter((one) => idsAfterPlan.includes(one.id) && isRemovedByChange(evidence, one));
  if (atMost !== null && byChange.length > atMost)
    return [{ rule: 'tooMany', text: `the plan counted at most ${atMost}, and ${listed(byChange)} went` }];
  if (outcome?.kind === 'verified' && gone.length + (intruded?.removed ?? 0) < atLeast)
    return [{ rule: 'tooFew', text: `the plan counted at least ${atLeast}, and ${listed(gone)} went` }];
  return [];
}

/** No temporary setting is left, and a change that was verified, or went on in the background, has been made. */
function misconfigured(evidence: Evidence): readonly Breach[] {
  const { outcome, after, kill, case: scene } = evidence;
  const { wish } = scene;
  const { config } = after;
  // With these outcomes, Conclave says that a person has to finish the change.
  const isHandedOver = outcome?.kind === 'notVerified' && ['dataMissing', 'settingsLeft'].includes(outcome.reason);
  if (config === null || isHandedOver || (isHandover(wish) && outcome?.kind === 'failed')) return [];
  const isRunning = outcome?.kind === 'notVerified' && outcome.reason === 'running';
  // A restarted server, or a move without a leader, can hold a change up for good.
  // Its temporary settings must then be noted for the finding.
  const isCalledOff = outcome?.kind === 'notVerified' && outcome.reason === 'calledOff';
  const isHeldUp = isCalledOff || (isRunning && kill !== null);
  if (isHeldUp && JSON.stringify(config['metadata'] ?? {}).includes('conclave.real-settings')) return [];
  const old = streamSettings(scene);
  const planned = { ...old, ...streamChangeOf(wish) };
  const isDue = outcome?.kind === 'verified' || (isRunning && !isHeldUp);
  const allowed = isDue ? [planned] : wasSent(evidence) ? [old, planned] : [old];
  const fields = [
    'retention',
    'storage',
    'num_replicas',
    'max_msgs',
    'max_bytes',
    'max_msgs_per_subject',
    'max_msg_size',
  ];
  const shown = (settings: Settings) => JSON.stringify(fields.map((field) => settings[field] ?? -1));
  if (allowed.some((one) => shown(one) === shown(config))) return [];
  return [{ rule: 'configuration', text: `${fields.join(', ')} are ${shown(config)}, not ${shown(allowed.at(-1)!)}` }];
}
