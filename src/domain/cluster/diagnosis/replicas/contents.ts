import { add, approximate, compare, max, subtract, type Count } from '#domain/base/count.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isEmptyReplica } from '#domain/cluster/raft/store-status.ts';
import type { FindingCandidate, FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { oldestVersion } from '#domain/cluster/diagnosis/oldest-version.ts';
import { countingReports, restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { about, worstFirst } from './assets.ts';
import { Suspects } from './suspects.ts';
import { describeVerified, verifiedDifference, type Verified } from './verified.ts';

/*
 * Replicas report at different moments, so those of a busy stream never show the same state. But they all pass through
 * the same states, in which three figures only grow: the last sequence, the first sequence, and the number of messages
 * removed. A replica that follows its leader soon reaches whatever another has reported. One that does not is different.
 */

interface Figures {
  readonly last: Count;
  readonly first: Count;
  readonly removed: Count;
}

/** The highest figures that any replica reported at one time. */
interface Mark extends Figures {
  readonly at: LocalMs;
  readonly created: ServerMs | null;
  /** The servers that were found to differ from most others. */
  readonly odd: readonly ServerName[] | null;
  /** A report newer than the mark was still short of it. */
  readonly wasMissed?: true;
}

/** A replica that can be compared. */
type Reported = ReplicaModel & { readonly server: ServerName; readonly state: StreamState; readonly asOf: LocalMs };

interface Member {
  readonly asset: StreamModel;
  readonly replicas: readonly Reported[];
  readonly mark: Mark;
  readonly odd: readonly ServerName[];
}

/** Replicas that follow their leader, and yet hold different messages. */
export function replicasDiffer(): FindingRule {
  const suspects = new Suspects<Member | Verified>();
  let marks = new Map<StreamKey, Mark>();
  return (input) => {
    const { model, thresholds } = input;
    const restarted = restartedServers(input);
    const before = marks;
    marks = new Map();
    const suspect = (member: Member | Verified) => {
      const { key, domain } = member.asset;
      const id = `replicasDiffer:${domain}:${member.odd.join(',')}`;
      suspects.add(model, { key, id, member, holdFor: 0, asOf: null });
    };
    for (const asset of model.streams.values()) {
      const { key, group, config, created } = asset;
      // It knows better than the figures which replica is right.
      const verified = verifiedDifference(input, asset);
      if (verified !== null) {
        suspect(verified);
        continue;
      }
      const known = before.get(key);
      if (known === undefined && areAlike(asset.replicas)) continue;
      const comparable = group.desired === null ? asset.replicas.filter(isComparable) : [];
      const replicas = countingReports(comparable, group.quorum.of, restarted);
      const earlier = known?.created === created ? known : undefined;
      if (
        areAlike(replicas) ||
        (earlier?.odd && replicas.length < asset.replicas.length && !hasOdd(replicas, earlier))
      ) {
        if (replicas.length === asset.replicas.length || !earlier?.odd) continue;
        marks.set(key, earlier);
        suspects.keep(key);
        continue;
      }
      const holdFor = thresholdFor(thresholds, 'replicas-differ-for', config);
      const mark = advance(earlier, replicas, holdFor, { at: model.now, created });
      marks.set(key, mark);
      if (mark.odd !== null) suspect({ asset, replicas, mark, odd: mark.odd });
    }
    return suspects.results((members) => {
      const [first, ...others] = worstFirst(members, (member) => ('mark' in member ? gapOf(member) : Infinity));
      return 'mark' in first ? describe(model, [first, ...others], restarted) : describeVerified(model, first, others);
    });
  };
}

/** A replica that is behind is a matter of lag. */
function isComparable(replica: ReplicaModel): replica is Reported {
  const { server, state, asOf, store, role, presence, contact, log } = replica;
  if (server === null || state === null || asOf === null || presence.kind !== 'answering') return false;
  if (role === 'leader') return true;
  const isLevel = store.kind === 'complete' || isEmptyReplica(store);
  return role === 'follower' && isLevel && log.kind !== 'unknown' && contact.kind !== 'lost';
}

function hasOdd(replicas: readonly Reported[], { odd }: Mark): boolean {
  return replicas.some(({ server }) => odd?.includes(server));
}

function areAlike(replicas: readonly ReplicaModel[]): boolean {
  const one = replicas[0]?.state;
  return replicas.every(
    ({ state }) =>
      state?.lastSeq === one?.lastSeq &&
      state?.messages === one?.messages &&
      state?.bytes === one?.bytes &&
      (state?.firstSeq === one?.firstSeq || one?.messages === 0),
  );
}

function figuresOf({ lastSeq, firstSeq, messages }: StreamState): Figures {
  return { last: lastSeq, first: messages === 0 ? add(lastSeq, 1) : firstSeq, removed: subtract(lastSeq, messages) };
}

/** Keeps a mark until every replica has reached it, and then sets the next. */
function advance(
  mark: Mark | undefined,
  replicas: readonly Reported[],
  holdFor: DurationMs,
  next: Pick<Mark, 'at' | 'created'>,
): Mark {
  const all = replicas.map(({ state }) => figuresOf(state));
  const highest = (figure: keyof Figures) => all.reduce<Count>((top, figures) => max(top, figures[figure]), 0);
  const fresh = { ...next, odd: null, last: highest('last'), first: highest('first'), removed: highest('removed') };
  // The replica that set the mark has been rebuilt.
  if (mark === undefined || compareFigures(fresh, mark).some((order) => order < 0)) return fresh;
  const short = shortOf(mark, replicas);
  // Where old messages are removed slowly, a different replica reaches each mark in the end, but late.
  if (short.length === 0) return mark.wasMissed && next.at - mark.at >= holdFor ? { ...fresh, odd: mark.odd } : fresh;
  const kept: Mark = short.some(({ asOf }) => asOf > mark.at) ? { ...mark, wasMissed: true } : mark;
  const hasLasted = short.every(({ asOf }) => asOf - mark.at >= holdFor);
  return mark.odd === null && hasLasted ? { ...kept, odd: oddOnes(replicas, short) } : kept;
}

function compareFigures(a: Figures, b: Figures): readonly number[] {
  return [compare(a.last, b.last), compare(a.first, b.first), compare(a.removed, b.removed)];
}

/** The replicas that have not reached the mark or, if all stand exactly at it, those with fewer bytes. */
function shortOf(mark: Mark, replicas: readonly Reported[]): readonly Reported[] {
  const orders = replicas.map(({ state }) => compareFigures(figuresOf(state), mark));
  if (orders.flat().some((order) => order !== 0)) return replicas.filter((_, at) => orders[at]?.some((by) => by < 0));
  return replicas.filter((one) => replicas.some(({ state }) => compare(one.state.bytes, state.bytes) < 0));
}

/** The smaller side. */
function oddOnes(replicas: readonly Reported[], short: readonly Reported[]): readonly ServerName[] {
  const others = replicas.filter((replica) => !short.includes(replica));
  return (others.length > 0 && others.length <= short.length ? others : short).map(({ server }) => server);
}

/** Its messages, without those stored since the mark: they only show which replica reported last. */
function heldBy({ state }: Reported, mark: Mark): number {
  return approximate(subtract(state.messages, max(subtract(state.lastSeq, mark.last), 0)));
}

function gapOf({ replicas, mark }: Member): number {
  const held = replicas.map((replica) => heldBy(replica, mark));
  return Math.max(...held) - Math.min(...held);
}

/** Such as `80 (n1, n2) / 50 (n3)`, or just `80` if they agree. */
function sideBySide(
  replicas: readonly Reported[],
  figureOf: (state: StreamState) => string,
): { readonly text: string } {
  const holders = new Map<string, ServerName[]>();
  for (const { server, state } of replicas)
    holders.set(figureOf(state), [...(holders.get(figureOf(state)) ?? []), server]);
  const parts = [...holders].map(([figure, servers]) =>
    holders.size > 1 ? `${figure} (${servers.sort().join(', ')})` : figure,
  );
  return { text: parts.join(' / ') };
}

function describe(
  model: ClusterModel,
  members: readonly [Member, ...(Member | Verified)[]],
  restarted: ReadonlySet<ServerName>,
): Omit<FindingCandidate, 'id'> {
  const [{ replicas, mark, odd }] = members;
  const bySize = replicas.toSorted(
    (a, b) =>
      heldBy(b, mark) - heldBy(a, mark) ||
      Number(odd.includes(a.server)) - Number(odd.includes(b.server)) ||
      Number(b.role === 'leader') - Number(a.role === 'leader'),
  );
  return {
    code: 'replicasDiffer',
    severity: 'P1',
    causedBy: odd.filter((server) => restarted.has(server)).map(serverDownId),
    ...about(model, members, {
      servers: odd,
      version: oldestVersion(model),
      fullest: bySize[0]?.server ?? '',
      leader: replicas.find(({ role }) => role === 'leader')?.server ?? '',
      messages: sideBySide(bySize, ({ messages }) => String(messages)),
      sequences: sideBySide(bySize, ({ firstSeq, lastSeq }) => `${firstSeq}–${lastSeq}`),
      sizes: sideBySide(bySize, ({ bytes }) => String(bytes)),
    }),
    since: mark.at,
    raiseAfter: 1,
  };
}
