import { approximate } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersWhere } from '#domain/cluster/model/stream-consumers.ts';
import { isEmptyReplica } from '#domain/cluster/raft/store-status.ts';
import type { FindingCandidate, FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { about, isDetached, serverCauses, worstFirst, type JudgedAsset } from './assets.ts';
import { Suspects, type Some } from './suspects.ts';

interface Member {
  readonly asset: JudgedAsset;
  readonly server: ServerName;
  readonly lag: number;
  readonly isStuck: boolean;
  /** The replica serves direct gets, and so may answer with old messages. */
  readonly isRead: boolean;
}

/** What is known about a replica that is behind. */
interface Lagging {
  /** Its lag when it last gained on its leader. */
  readonly lag: number;
}

/** A replica whose lag has fallen to this share is catching up. */
const gaining = 0.9;

/** Followers that stay far behind their leader, or store nothing although they are behind. One finding per server. */
export function replicaBehind(): FindingRule {
  const stuck = new Suspects<null>();
  const behind = new Suspects<Member>();
  let lagging = new Map<string, Lagging>();
  return (input) => {
    const { model, thresholds } = input;
    const before = lagging;
    lagging = new Map();
    const visit = (asset: JudgedAsset, stream: StreamModel, replica: ReplicaModel) => {
      const { server, state, asOf } = replica;
      const lag = lagOf(asset, replica);
      if (lag === 0 || server === null) return;
      const key = `${asset.key}\n${server}`;
      if (lag === null) {
        stuck.keep(key);
        behind.keep(key);
        return;
      }
      const id = `replicaBehind:${asset === stream ? 'streams' : 'consumers'}:${server}`;
      const stuckFor = thresholdFor(thresholds, 'catch-up-stuck-for', stream.config);
      const isStuck =
        state !== null && stuck.add(model, { key, id, member: null, asOf, holdFor: stuckFor, progress: state.lastSeq });
      const isRaised = behind.isConfirmed(key);
      if (!isStuck && lag <= limitOf(input, asset, stream) * (isRaised ? 0.5 : 1)) return;
      const known = before.get(key);
      const progress = known && (isRaised || lag > gaining * known.lag) ? known : { lag };
      lagging.set(key, progress);
      const member = {
        asset,
        server,
        lag,
        isStuck,
        isRead: asset === stream && stream.config?.other['allow_direct'] === true,
      };
      const holdFor = isStuck ? 0 : thresholdFor(thresholds, 'peer-lag-for', asset.config, stream.config);
      behind.add(model, { key, id, member, asOf, holdFor, progress });
    };
    for (const stream of model.streams.values())
      if (stream.health !== 'healthy') for (const replica of stream.replicas) visit(stream, stream, replica);
    for (const consumer of mayLag(model))
      for (const replica of consumer.replicas) {
        const stream = replica.mark === 'ok' ? undefined : model.streams.get(consumer.stream);
        if (stream) visit(consumer, stream, replica);
      }
    stuck.endRun();
    return behind.results((members) => describe(model, members));
  };
}

const mayLag = consumersWhere(({ replicas }) => replicas.length > 1 && replicas.some(({ mark }) => mark !== 'ok'));

function limitOf({ thresholds }: RuleInput, asset: JudgedAsset, stream: StreamModel): number {
  return thresholdFor(thresholds, 'peer-lag-critical', asset.config, stream.config);
}

/** In operations: Raft entries or messages, whichever are more. `null`: unknown. */
function lagOf({ group }: JudgedAsset, replica: ReplicaModel): number | null {
  const { role, presence, log, store } = replica;
  // Building a new replica is part of a reconfiguration.
  if (role === 'pending' || group.desired !== null || replica.mark === 'ok') return 0;
  // It is not catching up, so it is a matter of replicas that differ.
  if (isEmptyReplica(store)) return 0;
  if (role !== 'follower' || presence.kind !== 'answering' || isDetached(replica) || replica.mark === 'unknown')
    return null;
  const entries = log.kind === 'behind' && log.lasting ? approximate(log.entries) : 0;
  return Math.max(entries, store.kind === 'behind' ? approximate(store.messages) : 0);
}

function describe(model: ClusterModel, all: Some<Member>): Omit<FindingCandidate, 'id'> {
  const [firstStuck, ...otherStuck] = all.filter(({ isStuck }) => isStuck);
  const members = worstFirst(firstStuck ? [firstStuck, ...otherStuck] : all, ({ lag }) => lag);
  const [{ server, lag }] = members;
  const direct = members.filter(({ isRead }) => isRead).length;
  return {
    code: firstStuck ? 'catchUpStuck' : 'replicaBehind',
    severity: firstStuck ? 'P2' : 'P3',
    ...about(model, members, { server, lag, direct }),
    causedBy: serverCauses(model, [server]),
    raiseAfter: 1,
  };
}
