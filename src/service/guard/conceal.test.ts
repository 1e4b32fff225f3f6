import { expect, test } from 'vitest';
import { roles } from '../../domain/session/access/roles';
import { concealFrom } from './conceal';

const detail = 'TypeError: at /srv/conclave/main.js';

test('an internal error goes to no page, except as the response to an administrator', () => {
  const failed = { type: 'res', id: 1, ok: false, error: { code: 'bug', detail } } as const;
  const told = roles.filter((role) => JSON.stringify(concealFrom({ name: 'ann', role }, failed)).includes(detail));
  expect(told).toEqual(['administrator']);
  expect(concealFrom({ name: 'ann', role: 'administrator' }, { type: 'fault', what: detail })).toBeNull();
});
