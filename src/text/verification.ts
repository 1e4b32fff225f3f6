import { completeServers, sequencesOf, type Comparison } from '#domain/cluster/verification/comparison.ts';
import type { VerificationError } from '#domain/runs/verification.ts';
import { literal } from './literal.ts';
import { formatList, joinSentences } from './locale.ts';
import type { Translate } from './translator.ts';

const names = (servers: readonly string[]) => formatList(servers.map(literal));

/** One sentence for each fault, and one on which replica is right. */
export function describeComparison(t: Translate, comparison: Comparison): readonly string[] {
  const { servers, messages, faults, hasMajority } = comparison;
  if (faults.length === 0) return [t('verify:compared', { count: messages, servers: names(servers) })];
  const complete = completeServers(comparison);
  const source = complete.length === 0 ? 'none' : hasMajority ? 'majority' : 'minority';
  return [
    ...faults.map((fault) => {
      const { kind, server, count } = fault;
      return t(`verify:fault.${kind}`, { count, server: literal(server), sequences: sequencesOf(fault) });
    }),
    t(`verify:source.${source}`, { servers: names(complete) }),
  ];
}

export function describeHindrance(t: Translate, why: VerificationError): string {
  const text = t(`verify:why.${why.kind}`, {
    servers: 'servers' in why ? names(why.servers) : '',
    text: 'description' in why ? literal(why.description) : '',
  });
  return why.kind === 'notLeader' && why.refusal !== null ? joinSentences([text, t(`refusals:${why.refusal}`)]) : text;
}
