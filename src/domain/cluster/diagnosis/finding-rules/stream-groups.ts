import type { ServerName } from '../../../base/ids';
import type { StreamModel } from '../../model/cluster-model';
import type { FindingCode, FindingSubject, Severity } from '../../model/finding';
import { isOutOfService } from '../../model/presence';
import type { FindingRule } from '../finding-rule';
import { raiseAfter, type RuleResult } from '../hysteresis';

/** The summary's counts are not capped. */
export const maxFindingsPerRule = 50;

interface StreamRuleSpec {
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly isBad: (stream: StreamModel) => boolean;
}

/**
 * Builds a stream rule with one finding per set of missing servers: a dead server with 300 streams is one problem.
 * Streams without a missing server are listed individually.
 */
export function streamRule({ code, severity, isBad }: StreamRuleSpec): FindingRule {
  return (model) => {
    const groups = new Map<string, StreamModel[]>();
    const unknown: RuleResult[] = [];
    for (const stream of model.streams.values()) {
      if (stream.health === 'unknown') unknown.push({ kind: 'unknown', id: groupId(code, stream) });
      else if (isBad(stream)) {
        const id = groupId(code, stream);
        const group = groups.get(id);
        if (group) group.push(stream);
        else groups.set(id, [stream]);
      }
    }
    const bad = [...groups].slice(0, maxFindingsPerRule).map(([id, streams]) => verdict(id, code, severity, streams));
    return [...bad, ...unknown];
  };
}

function groupId(code: FindingCode, stream: StreamModel): string {
  const missing = missingServers(stream);
  return missing.length > 0 ? `${code}:${stream.domain}:${missing.join(',')}` : `${code}:${stream.key}`;
}

function missingServers({ replicas }: StreamModel): readonly ServerName[] {
  return replicas.flatMap(({ server, presence }) => (server !== null && isOutOfService(presence) ? [server] : []));
}

function verdict(id: string, code: FindingCode, severity: Severity, streams: readonly StreamModel[]): RuleResult {
  const [first] = streams;
  if (!first) return { kind: 'unknown', id };
  const missing = missingServers(first);
  const { have, need, of } = first.group.quorum;
  const values = {
    streams: streams.length,
    servers: missing,
    stream: first.name,
    account: first.accountName,
    ...(have === null ? {} : { have, need, of }),
  };
  const candidate = {
    id,
    code,
    severity,
    subject: subjectOf(streams, first, missing),
    values,
    raiseAfter,
    since: null,
  };
  return { kind: 'bad', candidate };
}

function subjectOf(
  streams: readonly StreamModel[],
  first: StreamModel,
  missing: readonly ServerName[],
): FindingSubject {
  if (streams.length === 1) return { kind: 'stream', stream: first.key };
  const [server, ...others] = missing;
  if (server !== undefined && others.length === 0) return { kind: 'server', server };
  return { kind: 'meta', domain: first.domain };
}
