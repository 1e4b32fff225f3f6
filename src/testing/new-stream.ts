/**
 * Options for publishing to a new stream, whose subjects reach other servers shortly after its creation is confirmed.
 * The client library retries on "no responders" only; its types do not list these options.
 */
export const retryingPublishOptions = { timeout: 30_000, retries: 300, retry_delay: 100 };
