import type { DurationMs } from '#domain/base/time.ts';
import { isStuck } from '#domain/cluster/raft/leadership.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { metaSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { electionCauses } from './meta-causes.ts';
import { remoteDownId } from './missing-remotes.ts';

/** A leader transfer takes about 2 s, so gaps up to this are normal. */
const normalGap: DurationMs = 5_000;

/** Enough peers respond for an election, but there has been no leader for more than 5 s. */
export const metaLeaderless: FindingRule = ({ model }) =>
  [...model.metas.values()].flatMap<RuleResult>((meta) => {
    const { domain, leadership, quorum } = meta;
    const { now } = model;
    const id = `metaLeaderless:${domain}`;
    if (leadership.kind === 'unknown') return unknown(id);
    if (leadership.kind !== 'electing') return [];
    // Not a finding yet, but not good either.
    if (now - leadership.since <= normalGap) return unknown(id);
    return bad({
      id,
      code: 'metaLeaderless',
      severity: isStuck(leadership, now) ? 'P1' : 'P2',
      subjects: [metaSubject(domain)],
      // The peers of a cluster that extends a hub are observers until they have reached it.
      causedBy: [
        ...electionCauses(model, meta),
        ...meta.peers.flatMap(({ server }) => (server ? remoteDownId(server) : [])),
      ],
      values: {
        last: leadership.last ?? [],
        have: quorum.have ?? 0,
        need: quorum.need,
        of: quorum.of,
      },
      raiseAfter: 1,
      since: leadership.since,
    });
  });
