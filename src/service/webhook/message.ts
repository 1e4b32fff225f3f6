import * as v from 'valibot';

const texts = { name: v.string(), severity: v.string(), title: v.string(), evidence: v.string() };

/** An incident in English. Times are ISO 8601, in UTC. */
export const reportSchema = v.object({
  /** The same in every instance that watches the cluster. Missing if there is nothing to derive it from. */
  key: v.optional(v.string()),
  ...texts,
  risk: v.string(),
  steps: v.array(v.string()),
  avoid: v.string(),
  start: v.string(),
  cluster: v.string(),
  /** The cluster's label, if the service has several. */
  context: v.optional(v.string()),
  /** The first of `findingCount`, beginning with the cause. */
  findings: v.array(v.object({ ...texts, subjects: v.array(v.string()), subjectCount: v.number() })),
  findingCount: v.number(),
  url: v.string(),
});
export type Report = v.InferOutput<typeof reportSchema>;

/** The body in the format `json`, and what the others are made from. See docs/operate/webhook.md. */
export const messageSchema = v.object({
  /** The same in every attempt. */
  id: v.string(),
  /** The same in both messages of an incident. */
  incident: v.string(),
  /** `expired`: it is no longer followed, and no recovery was seen. */
  status: v.picklist(['firing', 'resolved', 'expired', 'test']),
  ...reportSchema.entries,
  end: v.nullable(v.string()),
  /** The service did not see the end, which may have been earlier. */
  endEstimated: v.boolean(),
});
export type WebhookMessage = v.InferOutput<typeof messageSchema>;

export function messageOf(incident: string, status: WebhookMessage['status'], report: Report): WebhookMessage {
  return { id: `${incident}-${status}`, incident, status, ...report, end: null, endEstimated: false };
}

export function isoTime(ms: number): string {
  return new Date(ms).toISOString();
}
