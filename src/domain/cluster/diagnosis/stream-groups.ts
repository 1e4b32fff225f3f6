import type { ServerName } from '../../base/ids';
import type { StreamModel } from '../model/cluster-model';
import { isOutOfService } from '../model/presence';
import type { FindingCode } from './codes';
import type { Severity } from './finding';
import { bad, unknown, type FindingRule, type RuleResult } from './finding-rule';
import { serverDownId, streamSubject } from './subjects';

interface StreamRuleSpec {
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly isBad: (stream: StreamModel) => boolean;
}

/**
 * Builds a stream rule with one finding per set of missing servers: a dead server with 300 streams is one problem.
 * Streams without a missing server are listed individually.
 */
export function streamRule(spec: StreamRuleSpec): FindingRule {
  return ({ model }) => {
    const groups = new Map<string, [StreamModel, ...StreamModel[]]>();
    const results: RuleResult[] = [];
    for (const stream of model.streams.values()) {
      if (stream.health === 'unknown') results.push(...unknown(groupId(spec.code, stream)));
      else if (spec.isBad(stream)) {
        const id = groupId(spec.code, stream);
        const group = groups.get(id);
        if (group) group.push(stream);
        else groups.set(id, [stream]);
      }
    }
    return [...[...groups].flatMap(([id, streams]) => resultOf(id, spec, streams)), ...results];
  };
}

function groupId(code: FindingCode, stream: StreamModel): string {
  const missing = missingServers(stream);
  return missing.length > 0 ? `${code}:${stream.domain}:${missing.join(',')}` : `${code}:${stream.key}`;
}

function missingServers({ replicas }: StreamModel): readonly ServerName[] {
  return replicas.flatMap(({ server, presence }) => (server !== null && isOutOfService(presence) ? [server] : []));
}

function resultOf(
  id: string,
  { code, severity }: StreamRuleSpec,
  [first, ...others]: readonly [StreamModel, ...StreamModel[]],
): readonly RuleResult[] {
  const servers = missingServers(first);
  const { have, need, of } = first.group.quorum;
  return bad({
    id,
    code,
    severity,
    subjects: [streamSubject(first), ...others.map(streamSubject)],
    causedBy: servers.map(serverDownId),
    values: { servers, have: have ?? 0, need, of },
  });
}
