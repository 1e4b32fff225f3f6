import { isSubject, isSubset, overlapBetween, subjectsOverlap } from '#domain/base/subjects.ts';
import { mappingFault, transformFault, type TransformFault } from '#domain/config/schema/transform.ts';
import type { StreamContext } from './context.ts';
import type { StreamConfig } from './fields.ts';
import type { StreamProblemCollector } from './problem-collector.ts';

/**
 * Checks a stream's subjects, transform and republish settings. `config` is the effective configuration.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2143
 */
export function checkSubjects(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  for (const [index, subject] of config.subjects.entries()) {
    const path = `subjects.${index}` as const;
    if (!isSubject(subject)) problems.add('subjectInvalid', path, { subject });
    else {
      checkReserved(subject, config, path, problems);
      checkOthers(subject, config.subjects.slice(0, index), path, problems);
    }
  }
  checkOtherStreams(config, context, problems);
  checkTransform(config, context, problems);
  checkRepublish(config, problems);
}

function checkOthers(
  subject: string,
  before: readonly string[],
  path: `subjects.${number}`,
  problems: StreamProblemCollector,
): void {
  if (before.includes(subject)) {
    problems.add('subjectTwice', path, { subject });
    return;
  }
  const other = before.find((one) => isSubject(one) && subjectsOverlap(one, subject));
  if (other !== undefined) problems.add('subjectsOverlapEachOther', path, { subject, other });
}

/**
 * A stream that captures the servers' own subjects must not acknowledge those messages.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2153
 */
function checkReserved(
  subject: string,
  config: StreamConfig,
  path: `subjects.${number}`,
  problems: StreamProblemCollector,
): void {
  if (subject === '>') {
    problems.when(!config.noAck, 'allSubjectsNeedNoAck', [path, 'noAck']);
    problems.when(config.replicas > 1, 'allSubjectsNeedOneReplica', [path, 'replicas']);
    return;
  }
  if (config.noAck) return;
  const own = ['$JS.>', '$JSC.>', '$NRG.>'].some((space) => subjectsOverlap(subject, space));
  if (own && !isSubset(subject, '$JS.EVENT.>'))
    problems.add('subjectOfJetStreamNeedsNoAck', [path, 'noAck'], { subject });
  if (subjectsOverlap(subject, '$SYS.>') && !isSubset(subject, '$SYS.ACCOUNT.>'))
    problems.add('subjectOfSystemNeedsNoAck', [path, 'noAck'], { subject });
}

/**
 * No two streams may capture the same subject, even through wildcards.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L887
 */
function checkOtherStreams(
  config: StreamConfig,
  { streams, edited }: StreamContext,
  problems: StreamProblemCollector,
): void {
  const self = edited?.config.name ?? config.name;
  for (const { name, config: other } of streams) {
    if (name === self) continue;
    const overlap = overlapBetween(config.subjects, other.subjects);
    if (overlap === null) continue;
    const index = config.subjects.indexOf(overlap.own);
    problems.add('subjectsOverlapStream', `subjects.${index}`, {
      subject: overlap.own,
      stream: name,
      other: overlap.other,
    });
  }
}

function checkTransform(
  { subjectTransform }: StreamConfig,
  { version }: StreamContext,
  problems: StreamProblemCollector,
): void {
  if (subjectTransform === null) return;
  const { source, destination } = subjectTransform;
  if (source !== '' && !isSubject(source)) problems.add('transformSource', 'subjectTransform.source', { source });
  const fault = mappingFault(source, destination, version);
  if (fault) problems.add('transformDestination', 'subjectTransform.destination', faultParameters(fault));
}

export const faultParameters = ({ kind, token }: TransformFault) => ({ fault: kind, token });

function checkRepublish({ republish, subjects }: StreamConfig, problems: StreamProblemCollector): void {
  if (republish === null) return;
  const { source, destination } = republish;
  const taken = subjects.find((subject) => subjectsOverlap(destination, subject));
  if (taken !== undefined) problems.add('republishCycle', ['republish.destination', 'subjects'], { subject: taken });
  const fault = transformFault(source, destination);
  if (fault) problems.add('republishInvalid', ['republish.destination', 'republish.source'], faultParameters(fault));
}
