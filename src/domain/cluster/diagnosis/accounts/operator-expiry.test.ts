import { at, clockSkew } from '#testing/builders.ts';
import { ruleTable } from '#testing/rule-table.ts';
import { n3Dead, reporting, three } from '#testing/server-states.ts';
import { serverMs } from '#domain/base/time.ts';
import { accountRules } from './rules.ts';

function expiring(days: number, version = '2.15.3') {
  const operator = (name: string, left: number) => ({ name, expires: serverMs(at(left * 86_400_000) + clockSkew) });
  const expiringOperators = [operator('OTHER', 400), operator('OP', days)];
  return reporting({ cluster: three.changeServer('n3', { version }), varz: { expiringOperators } });
}

const states = { good: reporting(), unknown: n3Dead, repaired: expiring(365) };
const soon = { ...states, code: 'operatorJwtExpiring', says: /^The JWT of operator OP expires soon \| .* n3/ } as const;

ruleTable(
  [
    { ...soon, severity: 'P3', bad: expiring(10, '2.15.4'), harmless: { 'a JWT with 15 days left': expiring(15) } },
    { ...soon, when: 'on a server that enforces it', severity: 'P1', bad: expiring(2, '2.15.4') },
    { ...states, code: 'operatorJwtExpired', severity: 'P2', says: /operator OP has expired/, bad: expiring(-1) },
  ],
  accountRules,
);
