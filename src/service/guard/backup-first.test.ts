import { expect, it } from 'vitest';
import { confirmedPlan } from '#contract/arguments/command-reader.ts';
import { readAs } from '#contract/arguments/reading.ts';
import type { Scope } from '#domain/session/access/scopes.ts';

it('a change that takes a backup needs the right to back up', () => {
  const command = { kind: 'streamScale', stream: '\nAPP\nS', replicas: 3 };
  const plan = { command, basis: { leader: null, members: [] }, backsUp: true };
  const read = (...scopes: Scope[]) => readAs({ role: 'operator', scopes }, confirmedPlan, plan);
  expect([read('stream-edit'), read('stream-edit', 'messages')]).toMatchObject([{ ok: false }, { value: plan }]);
});
