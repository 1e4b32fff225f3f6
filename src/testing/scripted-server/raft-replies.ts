import type { ScriptedCluster, ScriptedNode, ScriptedStream } from './cluster.ts';
import { groupName, serverInfo, time } from './replies.ts';

/** One server's RAFTZ for a stream's group. The log has one entry per message. */
export function raftz(cluster: ScriptedCluster, node: ScriptedNode, body: string) {
  const { account, group } = JSON.parse(body) as { readonly account: string; readonly group: string };
  const stream = [...cluster.streams.values()].find(
    (one) => one.account === account && one.copies.includes(node.name) && groupName(one) === group,
  );
  const data = stream === undefined ? {} : { [account]: { [group]: peer(cluster, node, stream) } };
  return { server: serverInfo(cluster, node), data };
}

function peer(cluster: ScriptedCluster, node: ScriptedNode, stream: ScriptedStream) {
  const indexOf = (name: string) => stream.lastSeq - (stream.behind.get(name) ?? 0);
  const index = indexOf(node.name);
  const isLeader = stream.leader === node.name;
  const leader = stream.leader === null ? '' : cluster.nodes.get(stream.leader)?.peer;
  const others = stream.copies.flatMap((name) => (name === node.name ? [] : (cluster.nodes.get(name) ?? [])));
  return {
    id: node.peer,
    state: isLeader ? 'LEADER' : 'FOLLOWER',
    size: stream.copies.length,
    quorum_needed: Math.floor(stream.copies.length / 2) + 1,
    committed: index,
    applied: index,
    leader,
    ...(isLeader ? { leader_since: time(stream.leaderSince) } : {}),
    ever_had_leader: true,
    term: 1,
    voted_for: leader,
    pterm: 1,
    pindex: index,
    wal: { messages: index, bytes: index * 100, first_seq: 1, last_seq: index },
    peers: Object.fromEntries(
      others.map(({ name, peer, up }) => [
        peer,
        {
          name,
          known: true,
          ...(isLeader ? { last_replicated_index: indexOf(name), last_seen: up ? '300ms' : '20s' } : {}),
        },
      ]),
    ),
  };
}
