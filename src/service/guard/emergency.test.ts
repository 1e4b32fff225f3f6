import { expect, it } from 'vitest';
import { confirmedPlan } from '#contract/arguments/command-reader.ts';
import { readAs } from '#contract/arguments/reading.ts';
import { accountId } from '#domain/base/ids.ts';
import type { Rights } from '#domain/session/access/roles.ts';
import { err, ok } from '#lib/result.ts';

const plan = { command: { kind: 'streamDelete', stream: '\nAPP\nS' }, basis: { leader: null, members: [] } };
const emergency = { ...plan, emergency: true };

it('an administrator can confirm an emergency', () => {
  expect(readAs({ role: 'administrator' }, confirmedPlan, emergency)).toEqual(ok(emergency));
});

it.each<Rights>([
  { role: 'operator' },
  { role: 'administrator', account: accountId('APP') },
  { role: 'administrator', scopes: ['stream-delete'] },
])('%o can run the same plan, but not as an emergency', (rights) => {
  expect(readAs(rights, confirmedPlan, plan)).toEqual(ok(plan));
  expect(readAs(rights, confirmedPlan, emergency)).toEqual(err('notAvailable'));
});
