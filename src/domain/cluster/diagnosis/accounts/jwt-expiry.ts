import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { thresholdFor, type Thresholds } from '#domain/session/installation/thresholds.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import type { ExpiringJwt } from './sources.ts';
import { accountSubject, surveyRule } from './survey-rule.ts';

/** `null`: not soon. */
export function expirySeverity(left: DurationMs, thresholds: Thresholds): 'P2' | 'P3' | null {
  if (left <= thresholdFor(thresholds, 'jwt-expiry-critical')) return 'P2';
  return left <= thresholdFor(thresholds, 'jwt-expiry-warn') ? 'P3' : null;
}

export function accountJwtExpiry(): FindingRule {
  return surveyRule(
    ({ accounts }) => accounts(),
    ({ value }, { model, thresholds, isRaised }) =>
      value.accounts.flatMap<RuleResult>((account) => {
        const { expires } = account;
        const id = `accountJwt:${account.id}`;
        if (expires === null) return isRaised(id) ? unknown(id) : [];
        if (expires === 'never') return [];
        const severity = expirySeverity(expires - model.now, thresholds);
        if (severity === null) return [];
        const found = { id, subjects: [accountSubject(account)], values: { expires: { time: expires } } } as const;
        return expires <= model.now
          ? bad({ ...found, code: 'accountJwtExpired', severity: 'P1', since: expires, raiseAfter: 1 })
          : bad({ ...found, code: 'accountJwtExpiring', severity, raiseAfter: 1 });
      }),
  );
}

/** An expired user has no connection, so it is remembered for this long, unless it connects with a new JWT. */
const rememberedFor: DurationMs = 3_600_000;

/** One finding for each account with connected users whose JWTs expire soon, or expired while they were connected. */
export function userJwtExpiry(): FindingRule {
  let known: readonly ExpiringJwt[] = [];
  return surveyRule(
    ({ userJwts }) => userJwts(),
    ({ value }, input) => {
      const { now } = input.model;
      const keyOf = ({ account, user }: ExpiringJwt) => `${account}\n${user}`;
      const connected = new Set(value.map(keyOf));
      const cutOff = known.filter(
        (jwt) => jwt.expires <= now && now - jwt.expires < rememberedFor && !connected.has(keyOf(jwt)),
      );
      known = [...value, ...cutOff]
        .filter(({ expires }) => expirySeverity(expires - now, input.thresholds) !== null)
        .sort((a, b) => a.expires - b.expires);
      const byAccount = new Map<AccountId, { readonly first: LocalMs; readonly users: Set<string> }>();
      for (const { account, user, expires } of known) {
        const group = byAccount.get(account) ?? { first: expires, users: new Set() };
        byAccount.set(account, group);
        // Once some have expired, the finding is about those.
        if (expires <= now || group.first > now) group.users.add(user);
      }
      return [...byAccount].flatMap(([account, { first, users }]) => usersResult(account, first, [...users], input));
    },
  );
}

function usersResult(id: AccountId, first: LocalMs, users: readonly string[], input: RuleInput) {
  const { model, thresholds, accounts } = input;
  const name = accounts()?.value.accounts.find((account) => account.id === id)?.name ?? id;
  return bad({
    id: `userJwt:${id}`,
    code: first <= model.now ? 'userJwtExpired' : 'userJwtExpiring',
    severity: expirySeverity(first - model.now, thresholds) ?? 'P3',
    subjects: [accountSubject({ id, name })],
    values: { expires: { time: first }, users: users.slice(0, 12), number: users.length },
    raiseAfter: 1,
  });
}
