import type { LocalMs } from '#domain/base/time.ts';
import type { PreparedCredentials } from './credentials.ts';
import type { LinkProblem, LinkProblemCode } from './transport.ts';

/** Everything known about how a dial or a link ended. */
export interface LinkEnding {
  readonly url: string;
  /** Code and text of the client library's error. The text usually comes from the server. */
  readonly error: { readonly code: string; readonly text: string } | null;
  /** From the close event of the socket. */
  readonly reason: string;
  readonly opened: boolean;
  readonly timedOut: boolean;
  readonly blockedByPolicy: boolean;
}

/**
 * Classifies the problem. Browsers do not reveal why a socket failed: a wrong port, a rejected origin and a TLS error
 * look alike.
 */
export function classifyProblem(ending: LinkEnding, credentials: PreparedCredentials, now: LocalMs): LinkProblem {
  const errorText = ending.error?.text ?? '';
  const text = sanitize(errorText === '' ? ending.reason : errorText, credentials.secrets);
  const code = codeOf(ending, `${errorText} ${ending.reason}`.toLowerCase());
  const expired = code === 'wrongPassword' && credentials.expires !== null && credentials.expires <= now;
  return { code: expired ? 'expiredCredentials' : code, url: ending.url, detail: text === '' ? null : text };
}

function codeOf(ending: LinkEnding, message: string): LinkProblemCode {
  if (ending.blockedByPolicy) return 'blockedByPolicy';
  if (ending.error?.code === 'BAD_CREDS' || ending.error?.code === 'BAD_AUTHENTICATION') return 'badCredentials';
  if (message.includes('authentication expired')) return 'expiredCredentials';
  if (message.includes('authorization violation') || message.includes('authentication failure')) return 'wrongPassword';
  if (message.includes('connections exceeded')) return 'connectionLimit';
  if (!ending.opened) return 'unreachable';
  return ending.timedOut ? 'noReply' : 'unknown';
}

/** A server waits two seconds for a client's credentials, which a busy machine may need to sign its challenge. */
export function isLateSignIn({ detail }: LinkProblem): boolean {
  return detail?.toLowerCase() === 'authentication timeout';
}

/** Problems that retrying does not fix. */
export function isAuthProblem(problem: LinkProblem): boolean {
  return problem.code === 'wrongPassword' || problem.code === 'expiredCredentials' || problem.code === 'badCredentials';
}

/** A very short secret is also a part of ordinary words, and masking it there would give it away. */
function patternOf(secret: string): string | RegExp {
  return /^[a-z]{1,7}$/i.test(secret) ? new RegExp(`(?<![a-z])${secret}(?![a-z])`, 'g') : secret;
}

/** Makes external text safe to show: removes secrets and control characters, and truncates it. */
export function sanitize(text: string, secrets: readonly string[]): string {
  const known = secrets.filter((secret) => secret !== '').sort((a, b) => b.length - a.length);
  const hidden = known.reduce((rest, secret) => rest.replaceAll(patternOf(secret), '***'), text);
  return hidden
    .replaceAll(/\/\/[^/\s@]*@/g, '//***@')
    .replaceAll(/[\p{Cc}\p{Cf}]+/gu, ' ')
    .trim()
    .replace(/^'(.*)'$/, '$1')
    .slice(0, 200);
}
