/**
 * Options for publishing to a new stream, whose subjects other servers learn of a moment after its creation is confirmed. The
 * client library sends again on "no responders" only; its types do not list these options.
 */
export const retryingPublishOptions = { timeout: 30_000, retries: 300, retry_delay: 100 };
