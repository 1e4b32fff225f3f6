/**
 * The prefix of a frame's reply subjects. The key is a token of its own, so that a signing key's template can allow
 * `_INBOX.{{subject()}}.>` and nothing else.
 */
export function frameInbox(publicKey: string): string {
  return `_INBOX.${publicKey}`;
}

/** A worker of this name stores nothing, because the next tenant of the same host may use the same browser. */
export const frameWorkerName = 'conclave-frame-engine';
