/** The bodies of `/api/v1`. Fields may be added, but none is renamed or removed. */
import * as v from 'valibot';
import { longestGrant } from '#domain/actions/maintenance/stop-grant.ts';
import { severities } from '#domain/cluster/diagnosis/finding.ts';
import { streamStates } from '#service/metrics/metrics.ts';

const about = <Schema extends v.GenericSchema>(schema: Schema, text: string) => v.pipe(schema, v.description(text));
const whole = v.pipe(v.number(), v.integer());
const text = v.nullable(v.string());
const time = v.pipe(v.string(), v.isoTimestamp());
const asOf = about(v.nullable(time), 'When the figures were received.');
const count = about(v.nullable(v.union([whole, v.string()])), 'A string of digits if it is beyond 2^53.');

export const verdictBody = v.object({
  cluster: text,
  status: v.picklist(['good', 'warning', 'critical', 'unknown']),
  verdict: v.picklist(['healthy', 'settling', 'degraded', 'critical', 'outage', 'checking', 'unknown']),
  reason: v.string(),
  details: v.string(),
  problems: about(v.nullable(whole), 'Open incidents that are neither muted nor accepted.'),
  notJudged: about(v.array(v.string()), 'What the verdict does not cover.'),
  asOf,
});

export const serverBody = v.object({
  name: v.string(),
  cluster: text,
  domain: v.string(),
  version: text,
  state: v.nullable(v.picklist(['responding', 'late', 'lame_duck', 'not_responding'])),
  tags: v.nullable(v.array(v.string())),
  metaLeader: v.nullable(v.boolean()),
  streamReplicas: v.nullable(whole),
  streamLeaders: v.nullable(whole),
  storageBytes: count,
  memoryBytes: count,
  started: v.nullable(time),
  lastSeen: v.nullable(time),
  asOf,
});

const place = { domain: v.string(), account: v.string() };
const group = {
  leader: about(text, 'Also null if there is none.'),
  replicas: v.array(v.object({ server: text, responding: v.nullable(v.boolean()), inSync: v.nullable(v.boolean()) })),
};

export const streamBody = v.object({
  ...place,
  name: v.string(),
  state: v.nullable(v.picklist(Object.values(streamStates).filter((state) => state !== 'unknown'))),
  ...group,
  configuredReplicas: v.nullable(whole),
  messages: count,
  bytes: count,
  firstSequence: count,
  lastSequence: count,
  consumers: v.nullable(whole),
  asOf,
});

export const consumerBody = v.object({
  ...place,
  stream: v.string(),
  name: v.string(),
  durable: v.nullable(v.boolean()),
  paused: v.boolean(),
  ...group,
  unprocessed: count,
  outstandingAcks: count,
  behindSeconds: about(v.nullable(v.number()), 'Its oldest unfinished message is at least this old.'),
  behindSecondsAtMost: about(v.nullable(v.number()), 'The same, unless the servers leave doubt which message that is.'),
  redelivered: count,
  waitingPulls: count,
  asOf,
});

const finding = { code: v.string(), severity: v.picklist(severities), title: v.string() };

export const incidentBody = v.object({
  id: v.string(),
  ...finding,
  state: v.picklist(['open', 'acknowledged', 'muted', 'accepted', 'intended', 'recovering', 'resolved']),
  since: time,
  steps: v.array(v.string()),
  findings: v.array(
    v.object({
      ...finding,
      evidence: v.string(),
      subjects: about(v.array(v.string()), 'The first of subjectCount.'),
      subjectCount: whole,
    }),
  ),
});

export function pageOf<Item extends v.GenericSchema>(item: Item) {
  return v.object({
    items: v.array(item),
    total: whole,
    complete: about(v.boolean(), 'False if there may be more than the service knows now.'),
    next: about(text, 'The cursor of the next page, or null on the last.'),
  });
}

const grant = v.nullable(
  v.object({ server: v.string(), person: text, by: v.picklist(['page', 'script']), since: time, until: time }),
);

export const grantBody = v.object({ grant });

export const gateBody = v.object({
  state: v.picklist(['done', 'waiting', 'refused']),
  reasons: v.array(v.string()),
  grant,
});

export const errorBody = v.object({ error: v.string() });

const filter = v.optional(v.string());

export const pageQuery = {
  limit: about(v.optional(v.pipe(v.string(), v.regex(/^([1-9]\d{0,2}|1000)$/)), '100'), 'From 1 to 1000.'),
  cursor: about(v.optional(v.pipe(v.string(), v.regex(/^[\w-]+$/))), '"next" of the previous page.'),
};
export const assetQuery = { ...pageQuery, account: filter, stream: filter };

const server = v.pipe(v.string(), v.nonEmpty(), v.maxLength(512));
const holder = about(
  v.pipe(v.string(), v.nonEmpty(), v.maxLength(64)),
  'Any text that no other caller uses. Repeat it with each request.',
);

export const maxGrantSeconds = longestGrant / 1000;

export const beginRequest = v.strictObject({
  server,
  holder,
  accept: about(v.optional(v.array(v.string()), []), 'STREAM or ACCOUNT/STREAM, which may stop, with its consumers.'),
  acceptAll: about(v.optional(v.boolean(), false), 'Any stream or consumer may stop, and so may the meta group.'),
  acceptElections: about(v.optional(v.boolean(), false), 'Leaders that cannot be moved may stay.'),
  acceptMetaElection: about(v.optional(v.boolean(), false), 'Without a system user, the meta leader may stay.'),
  seconds: about(
    v.optional(v.pipe(whole, v.minValue(1), v.maxValue(maxGrantSeconds)), 3600),
    'How long the grant and the mute last.',
  ),
});

export const endRequest = v.strictObject({ server, holder: v.optional(holder) });

export type VerdictBody = v.InferOutput<typeof verdictBody>;
export type IncidentBody = v.InferOutput<typeof incidentBody>;
export type GateBody = v.InferOutput<typeof gateBody>;
export type BeginRequest = v.InferOutput<typeof beginRequest>;
export type EndRequest = v.InferOutput<typeof endRequest>;
