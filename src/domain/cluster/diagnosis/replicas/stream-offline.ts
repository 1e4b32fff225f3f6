import type { DomainName } from '../../../base/ids';
import type { StreamModel } from '../../model/cluster-model';
import { bad, type FindingRule, type RuleResult } from '../finding-rule';
import { streamSubject } from '../subjects';

/** Servers do not run streams created by a newer version. One finding covers them all. */
export const streamOffline: FindingRule = ({ model: { streams } }) => {
  const domains = new Map<DomainName, StreamModel[]>();
  for (const stream of streams.values())
    if (stream.offline !== null) domains.set(stream.domain, [...(domains.get(stream.domain) ?? []), stream]);
  return [...domains].flatMap<RuleResult>(([domain, [first, ...others]]) => {
    if (first === undefined) return [];
    return bad({
      id: `streamOffline:${domain}`,
      code: 'streamOffline',
      severity: 'P1',
      subjects: [streamSubject(first), ...others.map(streamSubject)],
      values: { reason: { text: first.offline ?? '' } },
    });
  });
};
