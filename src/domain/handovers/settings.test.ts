import { expect, it } from 'vitest';
import { closedSettings, withEdits, without } from './settings.ts';

const old = {
  name: 'ORDERS',
  subjects: ['orders.*'],
  storage: 'memory',
  max_msgs: 10,
  description: 'old',
  republish: { dest: 'again' },
  metadata: { team: 'a' },
};
const wanted = { ...old, storage: 'file' };
const closed = closedSettings(old, 'token');

it('closing a stream is no edit, whatever the servers add', () => {
  const reported = {
    ...closed,
    mirror_direct: false,
    metadata: { ...(closed['metadata'] as object), '_nats.ver': '2' },
  };
  expect(withEdits(wanted, old, reported)).toEqual(wanted);
});

it('passes on what was changed or removed on the closed stream, but nothing that would block the copy', () => {
  const rest = without(closed, ['description']);
  const metadata = { ...(closed['metadata'] as object), team: 'b' };
  expect(withEdits(wanted, old, { ...rest, max_msgs: 99, metadata, sealed: true })).toEqual({
    ...wanted,
    description: undefined,
    max_msgs: 99,
    metadata: { team: 'b' },
  });
});
