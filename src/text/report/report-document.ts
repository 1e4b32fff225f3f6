import * as v from 'valibot';
import { severities } from '#domain/cluster/diagnosis/finding.ts';
import { itemStates } from '#domain/cluster/diagnosis/report/readiness.ts';

const list = <Item>(item: v.GenericSchema<unknown, Item>): v.GenericSchema<unknown, readonly Item[]> => v.array(item);
const texts = list(v.string());
const text = v.nullable(v.string());
const amount = v.nullable(v.number());
const time = v.pipe(v.string(), v.isoTimestamp());

const problem = v.object({
  code: v.string(),
  severity: v.picklist(severities),
  title: v.string(),
  evidence: v.string(),
  risk: v.string(),
  remedy: texts,
  count: v.number(),
  subjects: texts,
});

/** The report as JSON. Fields may be added, but none is renamed or removed. */
export const reportDocument = v.object({
  version: v.literal(1),
  cluster: v.string(),
  account: text,
  asOf: time,
  watchedSince: time,
  namesReplaced: v.boolean(),
  /** `false` in the first seconds, while rules have yet to run. */
  settled: v.boolean(),
  items: list(
    v.object({
      id: v.string(),
      state: v.picklist(itemStates),
      title: v.string(),
      note: v.string(),
      problems: list(problem),
    }),
  ),
  notJudged: texts,
  servers: list(
    v.object({
      name: v.string(),
      version: text,
      cluster: text,
      domain: v.string(),
      tags: texts,
      responding: v.nullable(v.boolean()),
      metaLeader: v.boolean(),
      streamReplicas: amount,
      streamLeaders: amount,
      storageBytes: amount,
      memoryBytes: amount,
      slowConsumers: amount,
    }),
  ),
  links: v.nullable(
    list(
      v.object({
        kind: v.picklist(['route', 'gateway', 'leaf']),
        from: v.string(),
        to: text,
        connected: v.nullable(v.boolean()),
        rttMs: amount,
      }),
    ),
  ),
  streams: list(
    v.object({
      name: v.string(),
      state: v.string(),
      configuredReplicas: amount,
      leader: text,
      servers: texts,
      messages: amount,
      bytes: amount,
      consumers: amount,
    }),
  ),
  incidents: list(
    v.object({ title: v.string(), from: time, to: v.nullable(time), exact: v.boolean(), affected: texts }),
  ),
});

export type ReportDocument = v.InferOutput<typeof reportDocument>;
export type ReportItem = ReportDocument['items'][number];
export type ReportProblem = v.InferOutput<typeof problem>;
