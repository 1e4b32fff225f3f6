import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { verificationLab } from './lab.ts';

it('verifies a stream as an ordinary user, and leaves a work queue alone', async () => {
  const { fill, command, stateOf } = await verificationLab(newestLine);
  await Promise.all([fill('S'), fill('QUEUE', { retention: 'workqueue' })]);
  const { code, output } = await command(['S', 'QUEUE']);
  expect(output).toContain('S: Replicas equal\n  100 messages were compared on n1, n2 and n3.\nQUEUE: Not verifiable');
  expect(code).toBe(3);
  for (const name of ['S', 'QUEUE']) expect(await stateOf(name)).toMatchObject({ messages: 100, consumer_count: 0 });
});
