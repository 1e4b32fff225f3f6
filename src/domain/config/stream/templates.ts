import type { SinceRelease } from '#domain/base/version.ts';
import { defaults } from '#domain/config/schema/config.ts';
import { day, durationNs } from '#domain/config/schema/duration.ts';
import { streamConfig, type StreamConfig } from './fields.ts';
import { sourceFields } from './source-fields.ts';

/** The inputs of a template. */
interface TemplateInput {
  readonly name: string;
  /** A replica count that suits the cluster; a template may use fewer. */
  readonly replicas: number;
  /** The upstreams, for templates that use them. */
  readonly origins: readonly string[];
}

/** Proven settings for one use case, as an editable starting point. */
export interface Template {
  readonly since: SinceRelease;
  /** How many upstreams it takes. */
  readonly origins: 'none' | 'one' | 'some';
  readonly make: (input: TemplateInput) => StreamConfig;
}

const from = (name: string) => ({ ...defaults(sourceFields), name });
const under = (name: string) => [`${name}.>`];

export const streamTemplates = {
  /** Keeps every event for a limited time, for any number of readers. */
  eventLog: {
    since: '2.9',
    origins: 'none',
    make: ({ name, replicas }) =>
      streamConfig({ name, replicas, subjects: under(name), maxAge: durationNs(30, day), allowDirect: true }),
  },
  /** Each message goes to one worker and is removed when done; a full queue rejects new ones. */
  workQueue: {
    since: '2.9',
    origins: 'none',
    make: ({ name, replicas }) =>
      streamConfig({
        name,
        replicas,
        subjects: under(name),
        retention: 'workqueue',
        discard: 'new',
        maxMsgs: 1_000_000,
      }),
  },
  /** Keeps messages until all interested consumers have acknowledged them. */
  interest: {
    since: '2.9',
    origins: 'none',
    make: ({ name, replicas }) =>
      streamConfig({ name, replicas, subjects: under(name), retention: 'interest', maxAge: durationNs(7, day) }),
  },
  /** The latest message of each subject: states, positions, prices. */
  latestValue: {
    since: '2.9',
    origins: 'none',
    make: ({ name, replicas }) =>
      streamConfig({
        name,
        replicas,
        subjects: under(name),
        maxMsgsPerSubject: 1,
        allowDirect: true,
        allowRollup: true,
      }),
  },
  /** A read-only mirror of one stream, for another site or for local reads. */
  mirror: {
    since: '2.9',
    origins: 'one',
    make: ({ name, replicas, origins: [origin = ''] }) =>
      streamConfig({ name, replicas, mirror: from(origin), allowDirect: true, mirrorDirect: true }),
  },
  /** Combines several streams into one. */
  aggregate: {
    since: '2.9',
    origins: 'some',
    make: ({ name, replicas, origins }) =>
      streamConfig({ name, replicas, sources: origins.map(from), maxAge: durationNs(30, day) }),
  },
  /** An R1 stream at the edge that buffers messages until they are forwarded, within a size limit. */
  edgeBuffer: {
    since: '2.10',
    origins: 'none',
    make: ({ name }) =>
      streamConfig({
        name,
        subjects: under(name),
        maxBytes: 1_073_741_824,
        maxAge: durationNs(3, day),
        compression: 's2',
      }),
  },
  /** Counters that many clients can increment. */
  counter: {
    since: '2.12',
    origins: 'none',
    make: ({ name, replicas }) =>
      streamConfig({ name, replicas, subjects: under(name), allowMsgCounter: true, allowDirect: true }),
  },
  /** Messages to be published later or repeatedly. */
  scheduled: {
    since: '2.12',
    origins: 'none',
    make: ({ name, replicas }) =>
      streamConfig({
        name,
        replicas,
        subjects: under(name),
        allowMsgSchedules: true,
        allowMsgTtl: true,
        allowRollup: true,
        allowDirect: true,
      }),
  },
} as const satisfies Readonly<Record<string, Template>>;

export type TemplateName = keyof typeof streamTemplates;
