/** What each way of copying messages does with each `Nats-` header. A snapshot and a restore keep them all. */
import type { Treatment } from './settings.ts';

interface HeaderTreatments {
  readonly mirror: 'kept' | 'dropped';
  /** Of a message that is published a second time: sent again, replayed or recovered. */
  readonly publish: Treatment;
}

/** An order that the server has carried out, or its note on where the message came from. */
const spent = { mirror: 'kept', publish: 'dropped' } as const;
/** A second publish would not mean the same, with the header or without it. */
const unrepeatable = { mirror: 'kept', publish: 'refused' } as const;

/** A name that ends in `*` stands for all that begin so. The first match counts. */
export const headerTreatments: Readonly<Record<string, HeaderTreatments>> = {
  'Nats-Msg-Id': { mirror: 'kept', publish: 'translated' },
  'Nats-TTL': { mirror: 'kept', publish: 'translated' },
  'Nats-Service-Error*': { mirror: 'kept', publish: 'kept' },
  'Nats-Expected-*': { mirror: 'dropped', publish: 'dropped' },
  'Nats-Batch-*': { mirror: 'dropped', publish: 'dropped' },
  // It would purge what has come since.
  'Nats-Rollup': spent,
  'Nats-Incr': spent,
  'Nats-Counter-Sources': spent,
  'Nats-Scheduler': spent,
  'Nats-Schedule-Next': spent,
  'Nats-Schedule*': unrepeatable,
  'Nats-Marker-Reason': unrepeatable,
  'Nats-Stream*': spent,
  'Nats-Subject': spent,
  'Nats-Sequence': spent,
  'Nats-Last-Sequence': spent,
  'Nats-Time-Stamp': spent,
  'Nats-Msg-Size': spent,
  'Nats-Request-Info': spent,
  'Nats-Required-Api-Level': spent,
  'Nats-Pin-Id': spent,
  'Nats-Num-Pending': spent,
  'Nats-Trace-*': spent,
};

const ofPublisher = { mirror: 'kept', publish: 'kept' } as const;
const patterns = Object.entries(headerTreatments).map(
  ([name, treatments]) => [new RegExp(`^\\s*${name.replace('*', '.*')}\\s*$`, 'i'), treatments] as const,
);

/** One that begins with `Nats-` and is not listed may be an order that Conclave does not know. */
export function treatmentsOf(name: string): HeaderTreatments {
  if (!/^\s*nats-/i.test(name)) return ofPublisher;
  return patterns.find(([pattern]) => pattern.test(name))?.[1] ?? unrepeatable;
}
