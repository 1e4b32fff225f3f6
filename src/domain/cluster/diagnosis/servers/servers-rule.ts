import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { VarzReply } from '#domain/replies/servers.ts';
import { thresholdFor, type ThresholdName } from '#domain/session/installation/thresholds.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { compareSeverity } from '#domain/cluster/diagnosis/finding.ts';
import { bad, unknown, type FindingCandidate, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';

/** What is wrong with one server. Among servers of equal severity, that with the highest `weight` is the worst. */
export type Complaint = Omit<FindingCandidate, 'id' | 'subjects' | 'count'> & { readonly weight?: number };

export type ServerVerdict = Complaint | 'good' | 'unknown';

/** One responding server, with what the rules know about its present process. */
export interface Judged {
  readonly server: ServerModel;
  readonly varz: (VarzReply & { readonly asOf: LocalMs }) | null;
  readonly threshold: (name: ThresholdName) => number;
  /** Whether a value has reached a threshold. Once raised, a finding holds down to 90 % of it. */
  readonly reaches: (value: number, name: ThresholdName) => boolean;
}

const clearsAt = 0.9;

/**
 * Builds a rule with one finding for all servers that have the same trouble: a replicated stream fills three disks, and
 * one certificate expires everywhere. The evidence is that of the worst server, which it names as `server`. A server
 * that cannot be judged keeps its last verdict.
 */
export function serversRule(id: string, judge: (judged: Judged, input: RuleInput) => ServerVerdict): FindingRule {
  let complaints = new Map<ServerName, Complaint>();
  return (input) => {
    const { model, thresholds, varz, isRaised } = input;
    const before = complaints;
    complaints = new Map();
    const replies = new Map(varz?.value.map((reply) => [reply.server.id, reply]));
    const threshold = (name: ThresholdName) => thresholdFor(thresholds, name);
    let isCurrent = false;
    for (const server of model.servers.values()) {
      const last = before.get(server.name);
      const share = last !== undefined && isRaised(id) ? clearsAt : 1;
      const reply = server.id === null ? undefined : replies.get(server.id);
      const judged: Judged = {
        server,
        varz: varz && reply ? { ...reply, asOf: varz.asOf } : null,
        threshold,
        reaches: (value, name) => value >= share * threshold(name),
      };
      const verdict = isResponding(server.presence) ? judge(judged, input) : 'unknown';
      const complaint = verdict === 'unknown' ? last : verdict;
      if (typeof complaint === 'object') complaints.set(server.name, complaint);
      isCurrent ||= typeof verdict === 'object';
    }
    const [worst, ...others] = [...complaints].sort(
      ([, a], [, b]) => compareSeverity(a.severity, b.severity) || (b.weight ?? 0) - (a.weight ?? 0),
    );
    if (worst === undefined) return [];
    if (!isCurrent) return unknown(id);
    const [server, complaint] = worst;
    const alike = others.filter(([, { code }]) => code === complaint.code);
    return bad({
      ...complaint,
      id,
      subjects: [serverSubject(server), ...alike.map(([name]) => serverSubject(name))],
      members: [worst, ...alike].map(([name, { severity, values }]) => ({
        severity,
        values: { ...values, server: name },
      })),
      values: { ...complaint.values, server },
    });
  };
}

/** The responding servers of a server's cluster, itself included. */
export function clusterOf({ model }: RuleInput, { cluster, domain }: ServerModel): readonly ServerModel[] {
  if (cluster === null) return [];
  return [...model.servers.values()].filter(
    (other) => other.cluster === cluster && other.domain === domain && isResponding(other.presence),
  );
}
