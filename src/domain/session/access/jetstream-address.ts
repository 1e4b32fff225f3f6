/** Where a `nats` context looks for JetStream. */
export interface JetStreamAddress {
  readonly domain: string | null;
  readonly apiPrefix: string | null;
  readonly eventPrefix: string | null;
}

export const localJetStream: JetStreamAddress = { domain: null, apiPrefix: null, eventPrefix: null };
