import type { StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { ProblemCount } from './incident.ts';
import { intentId, type Intents } from './intent.ts';
import { streamSubject } from './subjects.ts';
import { isMonitored } from './work/metadata.ts';

/**
 * A full stream counts through its finding, which a person can mute or mark as intended. That finding waits until the
 * stream has stayed full, and these are the streams that it does not name yet.
 */
export function justFull(model: ClusterModel, diagnosis: Diagnosis, intents: Intents): Pick<ProblemCount, 'justFull'> {
  let named: ReadonlySet<StreamKey> | undefined;
  const names: string[] = [];
  for (const stream of model.streams.values()) {
    if (conditionOf(stream) !== 'full' || (named ??= streamsReportedFull(diagnosis)).has(stream.key)) continue;
    const subject = streamSubject(stream);
    if (isMonitored(null, stream.config) && !intents.has(intentId('streamFull', subject))) names.push(subject.name);
  }
  const [first] = names.sort();
  return first === undefined ? {} : { justFull: { count: names.length, first } };
}

function streamsReportedFull(diagnosis: Diagnosis): ReadonlySet<StreamKey> {
  const subjects = diagnosis.findings.flatMap(({ id, code }) =>
    code === 'streamFull' ? (diagnosis.allSubjects(id) ?? []) : [],
  );
  return new Set(subjects.flatMap((subject) => (subject.kind === 'stream' ? subject.stream : [])));
}
