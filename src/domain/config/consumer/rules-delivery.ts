import { goDuration, millisecond } from '#domain/config/schema/duration.ts';
import { isLiteral, isReservedSubject, isSubject, isSubset, subjectsOverlap } from '#domain/base/subjects.ts';
import { isKnownToHave, isKnownToLack } from '#domain/base/version.ts';
import { exceeds, limitsFor } from '#domain/config/stream/context.ts';
import type { ConsumerContext } from './context.ts';
import { isPush, type ConsumerConfig, type ConsumerPath } from './fields.ts';
import type { ConsumerProblemCollector } from './rules.ts';

/**
 * Checks the push or pull settings. `config` is the effective configuration.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L792
 */
export function checkDelivery(
  config: ConsumerConfig,
  context: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  if (isPush(config)) checkPush(config, context, problems);
  else checkPull(config, context, problems);
  if (config.direct) {
    problems.when(!isPush(config), 'directNeedsPush', ['direct', 'deliverSubject']);
    problems.when(config.durableName !== '', 'directNeedsEphemeral', ['direct', 'durableName']);
  }
  checkPending(config, context, problems);
}

function checkPush(
  config: ConsumerConfig,
  { stream, version }: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const { deliverSubject: to, heartbeat } = config;
  if (!isLiteral(to)) problems.add('deliverToWildcard', 'deliverSubject', { subject: to });
  else if (!isSubject(to)) problems.add('deliverSubjectInvalid', 'deliverSubject', { subject: to });
  else if (isReservedSubject(to) && !isKnownToHave(version, 'deliversToReserved'))
    problems.add('deliverSubjectReserved', 'deliverSubject', { subject: to });
  const taken = stream.subjects.find((subject) => isSubset(to, subject));
  if (taken !== undefined) problems.add('deliverInCircle', 'deliverSubject', { subject: to, other: taken });
  const lacksHeartbeat = config.flowControl && heartbeat === 0;
  problems.when(lacksHeartbeat, 'flowControlNeedsHeartbeat', ['heartbeat', 'flowControl']);
  problems.when(config.maxWaiting !== 0, 'pushWithMaxWaiting', ['maxWaiting', 'deliverSubject']);
  const pending = config.maxAckPending !== 'unlimited' && config.maxAckPending > 0;
  problems.when(pending && config.ackPolicy === 'none', 'pushAckPendingNeedsAck', ['maxAckPending', 'ackPolicy']);
  const minAllowed = 100 * millisecond;
  problems.when(heartbeat > 0 && heartbeat < minAllowed, 'heartbeatTooShort', 'heartbeat', {
    least: goDuration(minAllowed),
  });
}

function checkPull(
  config: ConsumerConfig,
  { stream, serverLimits }: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const queue = stream.retention === 'workqueue';
  problems.when(queue && config.ackPolicy === 'none', 'pullOfWorkQueueNeedsAck', 'ackPolicy');
  problems.when(config.rateLimit > 0, 'pullWithRateLimit', ['rateLimit', 'deliverSubject']);
  problems.when(config.heartbeat > 0 && !flows(config), 'pullWithHeartbeat', ['heartbeat', 'deliverSubject']);
  problems.when(config.flowControl && !flows(config), 'pullWithFlowControl', ['flowControl', 'deliverSubject']);
  const { maxRequestExpires: expires } = config;
  const minAllowed = goDuration(millisecond);
  problems.when(expires !== 0 && expires < millisecond, 'maxExpiresTooShort', 'maxRequestExpires', {
    least: minAllowed,
  });
  const maxAllowed = serverLimits?.maxRequestBatch ?? 0;
  problems.when(exceeds(config.maxRequestBatch, maxAllowed), 'requestBatchBeyondServer', 'maxRequestBatch', {
    most: maxAllowed,
  });
}

const flows = ({ ackPolicy }: ConsumerConfig) => ackPolicy === 'flow_control';

function checkPending(config: ConsumerConfig, context: ConsumerContext, problems: ConsumerProblemCollector): void {
  const { stream, limits, serverLimits } = context;
  const { maxAckPending: pending, inactiveThreshold: idle } = config;
  const own = limits === null ? null : limitsFor(limits, Number(config.replicas || stream.replicas));
  const { maxAckPending: ofStream = 0, inactiveThreshold: longest = 0 } = stream.consumerLimits ?? {};
  for (const [rule, maxAllowed] of [
    ['ackPendingBeyondServer', serverLimits?.maxAckPending ?? 0],
    ['ackPendingBeyondAccount', own?.maxAckPending ?? 0],
    ['ackPendingBeyondStream', ofStream],
  ] as const)
    problems.when(exceeds(pending, maxAllowed), rule, 'maxAckPending', { most: maxAllowed });
  problems.when(exceeds(idle, longest), 'inactiveBeyondStream', 'inactiveThreshold', { most: goDuration(longest) });
}

/**
 * Checks the subject filters and the start position.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L863
 */
export function checkFilters(
  config: ConsumerConfig,
  context: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const { filterSubject: one, filterSubjects: several } = config;
  problems.when(one !== '' && several.length > 0, 'filtersGivenTwice', ['filterSubject', 'filterSubjects']);
  const all: { path: ConsumerPath; subject: string }[] = several.map((subject, index) => ({
    path: `filterSubjects.${index}`,
    subject,
  }));
  if (one !== '') all.unshift({ path: 'filterSubject', subject: one });
  const contained = isSubsetEitherWay(context);
  for (const [index, { path, subject }] of all.entries()) {
    if (subject === '') problems.add('filterEmpty', path);
    else if (!isSubject(subject)) problems.add('filterInvalid', path, { subject });
    else {
      const other = all.slice(0, index).find((before) => contained(before.subject, subject));
      if (other !== undefined) problems.add('filtersOverlap', path, { subject, other: other.subject });
      checkWithinStream(subject, path, context, problems);
    }
  }
  checkStart(config, problems);
}

/**
 * Servers reject a filter that contains another; before 2.12.5, partial overlaps too.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L884
 */
function isSubsetEitherWay({ version }: ConsumerContext): (a: string, b: string) => boolean {
  const strict = isKnownToLack(version, 'overlappingFilters');
  return strict ? subjectsOverlap : (a, b) => isSubset(a, b) || isSubset(b, a);
}

/** 2.9 rejects a filter outside the stream's subjects; later versions accept it, but it never matches. */
function checkWithinStream(
  subject: string,
  path: ConsumerPath,
  context: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const { subjects, mirror, sources, subjectTransform } = context.stream;
  if (mirror !== null || sources.length > 0 || subjectTransform !== null) return;
  if (subjects.some((one) => subjectsOverlap(one, subject))) return;
  const isRejected = isKnownToLack(context.version, 'filterOutsideStream');
  problems.add(isRejected ? 'filterOutsideStream' : 'filterMatchesNothing', path, { subject });
}

function checkStart(config: ConsumerConfig, problems: ConsumerProblemCollector): void {
  const { deliverPolicy: policy, optStartSeq: seq, optStartTime: time } = config;
  const parameters = { policy };
  if (policy === 'by_start_sequence')
    problems.when(seq === 0, 'startMissing', ['optStartSeq', 'deliverPolicy'], parameters);
  else problems.when(seq !== 0, 'startNotMeant', ['optStartSeq', 'deliverPolicy'], parameters);
  if (policy === 'by_start_time')
    problems.when(time === null, 'startMissing', ['optStartTime', 'deliverPolicy'], parameters);
  else problems.when(time !== null, 'startNotMeant', ['optStartTime', 'deliverPolicy'], parameters);
  const filtered = config.filterSubject !== '' || config.filterSubjects.length > 0;
  if (policy === 'last_per_subject' && !filtered)
    problems.add('lastPerSubjectNeedsFilter', ['filterSubject', 'filterSubjects', 'deliverPolicy']);
}
