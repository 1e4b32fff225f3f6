/** What happens to an action if the audit stream does not store its entry. */
export type AuditPolicy =
  /** The action is not sent. */
  | 'required'
  /** The action is sent, and the Activity page shows that the entry was not stored. */
  | 'best-effort'
  | 'off';

/** Where actions are recorded besides this browser: a subject captured by a stream in an audit account. */
export interface AuditTarget {
  /** For example `audit.console.{user}`: the person whom the service has admitted, or else the NATS user. */
  readonly subject: string;
  readonly policy: AuditPolicy;
}

/** The subject tokens for a user's entries. The name is sanitised into one token, or `unknown` if there is none. */
export function auditSubject({ subject }: AuditTarget, user: string | null): readonly string[] {
  const name = (user ?? '').replace(/[^A-Za-z0-9_-]/g, '_').slice(0, 64);
  return subject.split('.').map((token) => token.replaceAll('{user}', name === '' ? 'unknown' : name));
}
