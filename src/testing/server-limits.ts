import type { ServerLimits } from '#domain/replies/jsz.ts';

/** The limits that a server reports. Default: none set. */
export function limitsOf(given: Partial<ServerLimits> = {}): ServerLimits {
  return { duplicateWindow: 0, maxAckPending: 0, maxRequestBatch: 0, maxConsumers: 0, ...given };
}
