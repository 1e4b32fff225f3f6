import { isSubset, isSubject } from '#domain/base/subjects.ts';
import type { HeaderFields } from '#domain/messages/bodies/body-start.ts';
import { type TypeRule, maxRuleLength } from './schemas.ts';
/** What rules are matched against. */
export interface BodyOrigin {
  readonly subject: string;
  readonly headers: HeaderFields;
}

/** The name of the type that the first matching rule gives a message. `null`: no rule matches. */
export function typeByRules(rules: readonly TypeRule[], origin: BodyOrigin): string | null {
  for (const rule of rules) {
    const type =
      rule.by === 'subject' ? (isSubset(origin.subject, rule.match) ? rule.type : null) : typeByHeader(rule, origin);
    if (type !== null) return type;
  }
  return null;
}

function typeByHeader({ match, type }: TypeRule, { headers }: BodyOrigin): string | null {
  const [name = '', ...rest] = match.split(':');
  const wanted = rest.join(':').trim();
  const value = headers.find(
    ([one, text]) => one.toLowerCase() === name.trim().toLowerCase() && (wanted === '' || text.trim() === wanted),
  )?.[1];
  if (value === undefined) return null;
  return type === '' ? typeNamedIn(value) : type;
}

/** Takes a bare name, a type URL, or a media type with the parameter `proto` or `messageType`. */
function typeNamedIn(value: string): string | null {
  const parameter = /;\s*(?:proto|messagetype)="?\.?([\w.]+)/i.exec(value)?.[1];
  return parameter ?? /^(?:[\w-]+\.[\w.-]+\/|\.)?([\w.]+)$/.exec(value.trim())?.[1] ?? null;
}

export function isValidRule({ by, match, type }: TypeRule): boolean {
  if (match.length > maxRuleLength) return false;
  return by === 'subject' ? isSubject(match) && type !== '' : /^[\x21-\x39\x3b-\x7e]+(:.*)?$/.test(match);
}
