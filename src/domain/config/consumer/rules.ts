import {
  clientError,
  ProblemCollector,
  serverError,
  warningOnly,
  type RuleTable,
  type ValidationProblem,
} from '#domain/config/schema/problem.ts';
import type { ConsumerPath } from './fields.ts';

/** The validation rules for a consumer configuration, with the server's error codes (2.15.1). */
export const consumerRules = {
  nameHasSeparator: serverError(10017),
  nameHasPathSeparator: serverError(10127),
  nameTooLong: serverError(10102),
  nameNotSendable: clientError,
  namesDiffer: serverError(10017),
  nameInUse: serverError(10148),
  sameConsumerExists: warningOnly,
  nameChanged: serverError(10149),
  notSupported: serverError(10025),
  outOfRange: serverError(10025),
  negativeNotTaken: clientError,
  descriptionTooLong: serverError(10107),
  metadataTooLarge: serverError(10135),
  metadataReserved: warningOnly,

  replicasBeyondStream: serverError(10126),
  replicasNegative: serverError(10133),
  replicasUnlikeStream: serverError(10134),

  ackWaitNegative: serverError(10183),
  backoffNegative: serverError(10184),
  backoffNeedsMoreDeliveries: serverError(10116),
  backoffLongerThanDeliveries: serverError(10116),
  ackWaitOverruled: warningOnly,
  flowNeedsPush: serverError(10218),
  flowNeedsAckPending: serverError(10220),
  flowWithAckWait: serverError(10221),
  flowWithMaxDeliver: serverError(10222),
  flowHeartbeatOverruled: warningOnly,
  flowHeartbeatOutOfRange: serverError(10052),
  limitBelowMinusOne: warningOnly,

  deliverToWildcard: serverError(10079),
  deliverSubjectInvalid: serverError(10112),
  deliverSubjectReserved: serverError(10112),
  deliverInCircle: serverError(10081),
  pushWithMaxWaiting: serverError(10080),
  pushAckPendingNeedsAck: serverError(10082),
  heartbeatTooShort: serverError(10083),
  pushWithPriority: serverError(10178),
  flowControlNeedsHeartbeat: serverError(10108),
  pullOfWorkQueueNeedsAck: serverError(10084),
  pullWithRateLimit: serverError(10086),
  pullWithHeartbeat: serverError(10088),
  pullWithFlowControl: serverError(10089),
  maxExpiresTooShort: serverError(10115),
  requestBatchBeyondServer: serverError(10125),
  directNeedsPush: serverError(10090),
  directNeedsEphemeral: serverError(10091),

  ackPendingBeyondServer: serverError(10121),
  ackPendingBeyondAccount: serverError(10121),
  ackPendingBeyondStream: serverError(10121),
  inactiveBeyondStream: serverError(10153),
  tooManyConsumers: serverError(10026),

  filtersGivenTwice: serverError(10136),
  filterInvalid: serverError(10052),
  filterEmpty: serverError(10139),
  filtersOverlap: serverError(10138),
  filterOutsideStream: serverError(10093),
  filterMatchesNothing: warningOnly,

  startNotMeant: serverError(10094),
  startMissing: serverError(10094),
  lastPerSubjectNeedsFilter: serverError(10094),
  samplingInvalid: serverError(10095),

  priorityNeedsGroup: serverError(10159),
  priorityGroupEmpty: serverError(10161),
  priorityGroupInvalid: serverError(10162),
  priorityGroupsWithoutPolicy: serverError(10196),
  priorityTimeoutWithoutPolicy: serverError(10197),

  workQueueNeedsExplicit: serverError(10098),
  workQueueNeedsAll: serverError(10101),
  workQueueSecondUnfiltered: serverError(10099),
  workQueueFilterTaken: serverError(10100),
  workQueueFilterShared: warningOnly,

  fieldChanged: serverError(10012),
  pushAndPullExchanged: serverError(10012),
  deliverSubjectMoves: warningOnly,
  pauseNotByEdit: warningOnly,
  filterChangeLosesMessages: clientError,
} satisfies RuleTable;

export type ConsumerRule = keyof typeof consumerRules;
export type ConsumerProblem = ValidationProblem<ConsumerRule, ConsumerPath>;

/** Collects the problems found by the consumer rules. */
export class ConsumerProblemCollector extends ProblemCollector<ConsumerRule, ConsumerPath> {
  constructor() {
    super(consumerRules);
  }
}
