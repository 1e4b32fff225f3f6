import { expect, it } from 'vitest';
import { kubernetesResource, terraformResource } from './resources.ts';

const terraform = (name: string) => terraformResource('jetstream_stream', name, { attributes: [], blocks: [] });

// The names that 0.1.0 and 0.2.0 have exported.
it.each([
  [
    'Zahlungen-München',
    'zahlungen-m-nchen',
    'zahlungen-m-nchen-c34cb25c',
    'Zahlungen-M_nchen',
    'Zahlungen-M_nchen_c34cb25c',
  ],
  ['订单', 'unnamed', 'unnamed-055338a0', '_', '__055338a0'],
])('serves whoever has applied an export of %s by either release', (name, first, second, firstLabel, secondLabel) => {
  const { text, earlier } = kubernetesResource('Stream', name, {});
  expect([text, earlier?.text].map((one) => /name: "?([\w-]+)/.exec(one ?? '')?.[1])).toEqual([second, first]);
  expect(terraform(name)).toContain(`resource "jetstream_stream" "${secondLabel}"`);
  expect(terraform(name)).toContain(
    `moved {\n  from = jetstream_stream.${firstLabel}\n  to   = jetstream_stream.${secondLabel}\n}`,
  );
});

it('offers the name that 0.1.0 cut off', () => {
  expect(kubernetesResource('Consumer', 'a'.repeat(70), {}).earlier?.name).toBe('a'.repeat(63));
});

it('adds nothing where the releases agree', () => {
  expect(kubernetesResource('Stream', 'ORDERS_EU', {}).earlier).toBeNull();
  expect(terraform('a'.repeat(70))).not.toContain('moved');
});
