import { approximate } from '#domain/base/count.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { MetaGroup, MetaPeer } from '#domain/cluster/model/cluster-model.ts';
import { isInService, isNotResponding } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { metaSubject, routeBrokenId, serverDownId, serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { metaSizeId, metaSplitId } from './meta-causes.ts';
import { metaReportOf } from './meta-report.ts';
import { peerValues } from './peer-values.ts';

/** A new server becomes a peer within seconds (ms). */
const timeToJoin = 30_000;

/** A peer has been away for so long that it may be gone for good. It still counts toward the quorum. */
export const metaPeerGone: FindingRule = ({ model: { metas, servers, now }, thresholds }) =>
  [...metas.values()].flatMap((meta) =>
    meta.peers.flatMap<RuleResult>((peer) => {
      const { server, presence } = peer;
      const name = server ?? peer.peer ?? '';
      const id = `metaPeerGone:${meta.domain}:${name}`;
      if (presence.kind === 'unknown') return unknown(id);
      if (!isNotResponding(presence) || (server !== null && servers.get(server)?.seenBy !== undefined)) return [];
      const limit = thresholdFor(thresholds, 'meta-peer-gone-for');
      const since = lastSeen(meta, peer);
      if (since !== null && now - since < limit) return [];
      return bad({
        id,
        code: 'metaPeerGone',
        severity: 'P2',
        subjects: [metaSubject(meta.domain)],
        causedBy: server === null ? [] : [serverDownId(server)],
        values: { peer: name, need: meta.quorum.need, of: meta.quorum.of, ...peerValues([peer]) },
        ...(since === null ? { holdFor: limit } : { since }),
      });
    }),
  );

function lastSeen({ asOf }: MetaGroup, { presence, contact }: MetaPeer): LocalMs | null {
  if (presence.kind === 'silent') return presence.since;
  return asOf !== null && 'age' in contact ? localMs(asOf - contact.age) : null;
}

/** A responding peer stays behind the meta leader's log. */
export const metaPeerBehind: FindingRule = ({ model: { metas, servers }, thresholds, isRaised }) =>
  [...metas.values()].flatMap(({ leadership, peers, asOf }) =>
    peers.flatMap<RuleResult>(({ server, presence, log }) => {
      if (server === null) return [];
      const id = `metaPeerBehind:${server}`;
      // The time that a server was down does not count against it.
      if (!isInService(presence)) return isRaised(id) ? unknown(id) : [];
      if (leadership.kind !== 'led' || asOf === null) return unknown(id);
      const entries = log.kind === 'behind' ? log.entries : log.kind === 'unknown' ? log.lastEntries : 0;
      if (entries === null) return unknown(id);
      const limit = thresholdFor(thresholds, 'meta-lag-critical') * (isRaised(id) ? 0.5 : 1);
      if (entries === 0 || approximate(entries) < limit) return [];
      return bad({
        id,
        code: 'metaPeerBehind',
        severity: 'P2',
        subjects: [serverSubject(server)],
        causedBy: [serverDownId(server), routeBrokenId(servers.get(server)?.cluster ?? null)],
        values: { entries: approximate(entries), leader: leadership.by },
        holdFor: thresholdFor(thresholds, 'meta-lag-for'),
        asOf,
      });
    }),
  );

/** A server runs clustered JetStream, but the meta leader does not list it, as after a removal and a restart. */
export const metaNotPeer: FindingRule = (input) =>
  [...input.model.servers.values()].flatMap<RuleResult>((server) => {
    const { name, domain, cluster, metaRole } = server;
    const id = `metaNotPeer:${name}`;
    const leadership = input.model.metas.get(domain)?.leadership;
    if (leadership?.kind !== 'led') return unknown(id);
    const report = metaRole === 'notMember' ? metaReportOf(input, server) : null;
    // One that follows another leader is in another group.
    if (!report?.meta || (report.meta.leader ?? leadership.by) !== leadership.by) return [];
    return bad({
      id,
      code: 'metaNotPeer',
      severity: 'P2',
      subjects: [serverSubject(name)],
      causedBy: [metaSplitId(domain), routeBrokenId(cluster)],
      values: { leader: leadership.by },
      holdFor: timeToJoin,
      asOf: report.asOf,
    });
  });

/** The size from which the meta leader calculates the quorum is not the number of its peers. */
export const metaSizeWrong: FindingRule = ({ model: { metas }, thresholds }) =>
  [...metas.values()].flatMap<RuleResult>(({ domain, leadership, quorum, peers, asOf }) => {
    const id = metaSizeId(domain);
    if (leadership.kind !== 'led' || asOf === null) return unknown(id);
    if (quorum.of === peers.length) return [];
    return bad({
      id,
      code: 'metaSizeWrong',
      severity: 'P2',
      subjects: [metaSubject(domain)],
      values: { of: quorum.of, need: quorum.need, peers: peers.length },
      holdFor: thresholdFor(thresholds, 'meta-size-wrong-for'),
      asOf,
    });
  });
