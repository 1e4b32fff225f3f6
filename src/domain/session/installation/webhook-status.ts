import * as v from 'valibot';

/** Why a message was not delivered. Never contains any part of the webhook's URL, or of the receiver's response body. */
const failureSchema = v.variant('kind', [
  v.object({ kind: v.literal('status'), status: v.number() }),
  v.object({ kind: v.literal('redirect'), status: v.number() }),
  v.object({ kind: v.literal('timeout') }),
  /** `code`: such as `ECONNREFUSED`. */
  v.object({ kind: v.literal('network'), code: v.string() }),
  /** The file with the URL or the authorization has become unusable. */
  v.object({ kind: v.literal('file') }),
]);
export type DeliveryFailure = v.InferOutput<typeof failureSchema>;

/** The latest attempts. Times are by the service's clock. */
export const deliverySchema = v.object({
  lastSuccess: v.nullable(v.number()),
  lastFailure: v.nullable(v.object({ at: v.number(), cause: failureSchema })),
  /** The latest attempt failed. */
  isFailing: v.boolean(),
  /** Messages that were discarded because too many were waiting, or because the receiver kept rejecting them. */
  dropped: v.number(),
});
export type Delivery = v.InferOutput<typeof deliverySchema>;

/** `critical`: P1, and a server that is lost without an announcement. `P2`: every P2 as well. */
export const webhookLevels = ['critical', 'P2'] as const;
export type WebhookLevel = (typeof webhookLevels)[number];

/** What the service tells its pages about its webhook. */
export const webhookStatusSchema = v.object({
  ...deliverySchema.entries,
  level: v.picklist(webhookLevels),
  waiting: v.number(),
});
export type WebhookStatus = v.InferOutput<typeof webhookStatusSchema>;
