import { expect, it } from 'vitest';
import { confirmedPlan } from '#contract/arguments/command-reader.ts';
import { readAs } from '#contract/arguments/reading.ts';
import { accountId } from '#domain/base/ids.ts';
import type { Rights } from '#domain/session/access/roles.ts';
import { err, ok } from '#lib/result.ts';

const plan = {
  command: { kind: 'streamUpdate', stream: '\nAPP\nS', config: '{}' },
  basis: { leader: null, members: [] },
};
const removing = { ...plan, removes: { atLeast: 0, atMost: null } };
const tenant: Rights = { role: 'operator', account: accountId('APP') };

it.each<Rights>([{ role: 'operator' }, tenant, { ...tenant, scopes: ['stream-edit', 'stream-delete'] }])(
  '%o can confirm an edit that removes messages',
  (rights) => {
    expect(readAs(rights, confirmedPlan, removing)).toEqual(ok(removing));
  },
);

it.each<Rights>([
  { ...tenant, scopes: ['stream-edit'] },
  { role: 'administrator', scopes: ['stream-edit'] },
])('%o can confirm an edit only if it removes none', (rights) => {
  expect(readAs(rights, confirmedPlan, plan)).toEqual(ok(plan));
  expect(readAs(rights, confirmedPlan, removing)).toEqual(err('notAvailable'));
});
