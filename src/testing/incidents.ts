import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';

export function aStream(name: string) {
  const stream = streamKey(domainName(''), accountId('APP'), streamName(name));
  return { kind: 'stream', stream, name: `APP / ${name}` } as const;
}

export function aConsumer(stream: string, name: string) {
  const consumer = consumerKey(aStream(stream).stream, consumerName(name));
  return { kind: 'consumer', consumer, name: `APP / ${stream} / ${name}` } as const;
}

export function aFinding(given: Pick<Finding, 'code' | 'subjects'> & Partial<Finding>): Finding {
  const times = { firstSeen: localMs(0), lastSeen: localMs(0) };
  const count = given.subjects.length;
  return { id: given.code, severity: 'P2', count, causedBy: [], values: {}, phase: 'open', ...times, ...given };
}

export function anIncident(...findings: [Finding, ...Finding[]]): Incident {
  const [{ id, severity, firstSeen }] = findings;
  return { id, severity, findings, since: firstSeen, phase: 'open', resolvedAt: null, triage: null };
}
