import type { DomainName } from '../../../base/ids';
import type { StreamModel } from '../../model/cluster-model';
import type { FindingRule } from '../finding-rule';
import { bad, raiseAfter, type RuleResult } from '../hysteresis';

/** Servers do not run streams created by a newer version. One finding covers them all. */
export const streamOffline: FindingRule = ({ streams }) => {
  const domains = new Map<DomainName, StreamModel[]>();
  for (const stream of streams.values())
    if (stream.offline !== null) domains.set(stream.domain, [...(domains.get(stream.domain) ?? []), stream]);
  return [...domains].flatMap<RuleResult>(([domain, [first, ...others]]) => {
    if (first === undefined) return [];
    return bad({
      id: `streamOffline:${domain}`,
      code: 'streamOffline',
      severity: 'P1',
      subject: others.length === 0 ? { kind: 'stream', stream: first.key } : { kind: 'meta', domain },
      values: {
        streams: others.length + 1,
        stream: first.name,
        account: first.accountName,
        reason: first.offline ?? '',
      },
      raiseAfter,
      since: null,
    });
  });
};
