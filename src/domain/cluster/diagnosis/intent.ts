import type { LocalMs } from '#domain/base/time.ts';
import type { FindingCode } from './codes.ts';
import { compareSeverity, type Finding, type FindingSubject, type Severity } from './finding.ts';
import { subjectKey } from './subjects.ts';

/** What a design can call for. Their rules list all subjects, and their titles need no values. */
export const intendableCodes = [
  'streamFull',
  'streamNearlyFull',
  'streamFullSoon',
  'streamDropsSoon',
  'workQueueNoConsumer',
  'interestNoConsumer',
  'streamConsumerLimit',
  'streamLagging',
  'upstreamSkipped',
  'upstreamMayBeSkipped',
  'upstreamDropsSoon',
  'upstreamDoubled',
  'upstreamRepeated',
  'replicasRemoved',
  'messagesUnreachable',
  'messagesDiscarded',
  'schedulesDiscarded',
  'consumerMissed',
  'consumerUnbound',
  'consumerNoPulls',
  'consumerNotDelivering',
  'consumerStalled',
  'ackFloorStuck',
  'consumerPaused',
  'consumerBehind',
  'consumerRedelivering',
  'consumerMaxWaiting',
  'consumerExpiring',
  'consumerOverrun',
  'consumerMaxDeliver',
  'leafRemoteDown',
  'storageReserved',
  'accountReserved',
  'connectionChurn',
  'apiErrors',
] as const satisfies readonly FindingCode[];

/** A person has said that one kind of finding about one subject is meant to be. It lasts until it is withdrawn. */
export interface FindingIntent {
  readonly kind: 'intended';
  readonly id: string;
  readonly code: FindingCode;
  /** Of the subject. */
  readonly name: string;
  /** Nothing worse is covered. */
  readonly severity: Severity;
  readonly by: string | null;
  readonly at: LocalMs;
}

export type Intents = ReadonlyMap<string, FindingIntent>;

/** Whoever intends a state also intends the way there. */
const leadsTo: Readonly<Partial<Record<FindingCode, FindingCode>>> = {
  streamNearlyFull: 'streamFull',
  streamFullSoon: 'streamFull',
};

export function canBeIntended({ code }: Pick<Finding, 'code'>): boolean {
  return intendableCodes.some((one) => one === code);
}

export function intentId(code: FindingCode, subject: FindingSubject): string {
  return `intended:${code}:${subjectKey(subject)}`;
}

export function intentsCovering(
  intents: Intents,
  { code, severity }: Pick<Finding, 'code' | 'severity'>,
  subject: FindingSubject,
): readonly FindingIntent[] {
  return [code, leadsTo[code]]
    .flatMap((one) => (one && intents.get(intentId(one, subject))) ?? [])
    .filter((intent) => compareSeverity(severity, intent.severity) >= 0);
}
