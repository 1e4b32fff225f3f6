import { bad, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { streamSubject } from '#domain/cluster/diagnosis/subjects.ts';

/** A conversion or a failover has stopped with publishers refused or consumers paused. */
export const runStopped: FindingRule = ({ model, heldStreams = [] }) =>
  heldStreams.flatMap((key) => {
    const stream = model.streams.get(key);
    if (stream === undefined) return [];
    const values = { name: stream.name };
    return bad({
      id: `runStopped:${key}`,
      code: 'runStopped',
      severity: 'P1',
      subjects: [streamSubject(stream)],
      values,
    });
  });
