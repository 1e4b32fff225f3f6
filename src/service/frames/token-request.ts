import * as v from 'valibot';
import { accountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { roles, type Person } from '#domain/session/access/roles.ts';
import { scopes } from '#domain/session/access/scopes.ts';
import { isRecord } from '#lib/is-record.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isName, nameRule } from '#service/access/grant.ts';
import { accountRule, isAccountName } from '#service/access/holder.ts';
import { parseJson } from '#service/state/json-file.ts';

/** Of a token (s). */
const lifetime = { usual: 600, longest: 3600 } as const;

const schema = v.object({
  name: v.pipe(v.string(), v.normalize(), v.check(isName)),
  role: v.picklist(roles),
  // Required, because a value that is undefined in the back end would otherwise open the whole cluster.
  account: v.nullable(v.pipe(v.string(), v.check(isAccountName))),
  // Required, because the scopes that a host gives its frame only hide controls.
  scopes: v.array(v.picklist(scopes)),
  expiresIn: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(lifetime.longest)), lifetime.usual),
});

const rules: Readonly<Record<string, string>> = {
  name: `It names the person in the audit log. ${nameRule}`,
  role: `It is one of ${roles.join(', ')}.`,
  account: `It is the tenant's account, or null for the whole cluster. ${accountRule}`,
  scopes: `It is a list of any of ${scopes.join(', ')}.`,
  expiresIn: `It is a whole number of seconds from 1 to ${String(lifetime.longest)}.`,
} satisfies Record<keyof typeof schema.entries, string>;

export interface AskedToken {
  readonly person: Person;
  readonly lifetime: DurationMs;
}

/** A fault names its field and never quotes a value, which may be a misplaced secret. */
export function readTokenRequest(body: string): Result<AskedToken, string> {
  const fields = `The fields are ${Object.keys(rules).join(', ')}.`;
  const json = parseJson(body, v.unknown());
  if (!isRecord(json)) return err(`The body must be a JSON object. ${fields}`);
  const unknown = Object.keys(json).find((field) => !Object.hasOwn(rules, field));
  if (unknown !== undefined) return err(`There is no field ${JSON.stringify(unknown.slice(0, 20))}. ${fields}`);
  const read = v.safeParse(schema, json);
  if (!read.success) {
    const field = String(read.issues[0].path?.[0].key);
    return err(`"${field}" is ${Object.hasOwn(json, field) ? 'invalid' : 'missing'}. ${rules[field] ?? ''}`);
  }
  const { name, role, account, scopes: asked, expiresIn } = read.output;
  const person: Person = {
    name,
    role,
    ...(account === null ? {} : { account: accountId(account) }),
    scopes: scopes.filter((scope) => asked.includes(scope)),
  };
  return ok({ person, lifetime: expiresIn * 1000 });
}
