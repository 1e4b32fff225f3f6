import type { SinceRelease } from '#domain/base/version.ts';
import { durationNs, minute, second } from '#domain/config/schema/duration.ts';
import { consumerConfig, type ConsumerConfig } from './fields.ts';

/** Proven settings for one use case, as an editable starting point. */
export interface ConsumerTemplate {
  readonly since: SinceRelease;
  readonly make: (name: string) => ConsumerConfig;
}

const durable = (name: string, given: Partial<ConsumerConfig>) => consumerConfig({ durableName: name, name, ...given });

export const consumerTemplates = {
  /** Workers that pull messages and acknowledge each one. */
  workers: { since: '2.9', make: (name) => durable(name, { ackPolicy: 'explicit' }) },
  /** The same, with increasing delays between redeliveries and a limit on them. */
  patientWorkers: {
    since: '2.9',
    make: (name) =>
      durable(name, {
        ackPolicy: 'explicit',
        backoff: [second, 10 * second, durationNs(1, minute), durationNs(10, minute)],
        maxDeliver: 5,
      }),
  },
  /** A single in-order reader at full speed, which tracks its own position. */
  reader: { since: '2.9', make: (name) => durable(name, { ackPolicy: 'none' }) },
  /** Only new messages. */
  fromNowOn: { since: '2.9', make: (name) => durable(name, { ackPolicy: 'explicit', deliverPolicy: 'new' }) },
  /** One client at a time; another takes over when it goes idle. */
  oneAtATime: {
    since: '2.11',
    make: (name) => durable(name, { ackPolicy: 'explicit', priorityPolicy: 'pinned_client', priorityGroups: ['main'] }),
  },
} as const satisfies Readonly<Record<string, ConsumerTemplate>>;

export type ConsumerTemplateName = keyof typeof consumerTemplates;
