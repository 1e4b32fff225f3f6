import { describe, expect, it } from 'vitest';
import { fc, test, tries } from '#testing/property.ts';
import { abbreviate } from './abbreviate.ts';
import { Siblings } from './siblings.ts';

const label = (name: string, names: readonly string[], room: number) =>
  abbreviate(name, new Siblings(names), (text) => Array.from(text).length <= room);
const labels = (names: readonly string[], room: number) => names.map((name) => label(name, names, room));

const shards = ['ORDER_FULFILLMENT', 'PAYMENT_SETTLEMENT'].flatMap((family) =>
  ['00', '03', '13'].map((shard) => `PROD_COMMERCE_${family}_EVENTS_V2_SHARD_${shard}`),
);

describe('a name that does not fit', () => {
  it.each([
    [40, '…ORDER_FULFILLMENT_EVENTS_V2_SHARD_03'],
    [16, '…ORDER…SHARD_03'],
    [10, '…ORDER…03'],
    [7, '…ORD…03'],
  ])('keeps its differences in the middle and at the end, in %i characters', (room, expected) => {
    expect(label(shards[1]!, shards, room)).toBe(expected);
  });

  it.each([
    ['at the end', ['nats-production-eu-central-1-0', 'nats-production-eu-central-1-1'], 8, ['…1-0', '…1-1']],
    ['near the start', ['nats-0.nats.prod.svc.local', 'nats-1.nats.prod.svc.local'], 8, ['nats-0…', 'nats-1…']],
    ['in camel case', ['OrderServiceBillingWorker', 'OrderServiceMailWorker'], 14, ['…BillingWorker', '…MailWorker']],
    ['in Chinese', ['生产环境订单事件处理队列', '生产环境支付事件处理队列'], 4, ['…订单…', '…支付…']],
    ['by a suffix', ['PROD_ORDER_EVENTS', 'PROD_ORDER_EVENTS_DLQ'], 12, ['…EVENTS', '…EVENTS_DLQ']],
    ['by a digit more', ['production-node-1', 'production-node-11'], 5, ['…-1', '…11']],
    [
      'as generated host names',
      ['iZbp139ju1kmizva7adgdbZ-172-16-0-155', 'iZbp1f0xk2lq8e5tnw3hcuZ-172-16-0-156'],
      6,
      ['…155', '…156'],
    ],
    ['as keys', [`ADQ4${'X7'.repeat(24)}KLMN`, `ABZ2${'Y6'.repeat(24)}PQRS`], 13, ['ADQ4X7X7…KLMN', 'ABZ2Y6Y6…PQRS']],
    ['only in length', ['0'.repeat(50), '0'.repeat(51), '0'.repeat(52)], 6, ['000…#1', '000…#2', '000…#3']],
  ])('is told from names that differ %s', (_, names, room, expected) => {
    expect(labels(names, room)).toEqual(expected);
  });

  it('keeps both ends if it has no siblings', () => {
    expect(label('nats-production-eu-central-1', [], 20)).toBe('nats…eu-central-1');
  });
});

describe('for any names', () => {
  const piece = fc.constantFrom(...'PROD ORDER a b 0 1 11 _ - . … 订单 流 e\u0301 😀 fooBar AAAAAAAAA'.split(' '));
  const stretch = fc.array(piece, { maxLength: 8 }).map((pieces) => pieces.join(''));
  const family = fc
    .tuple(stretch, stretch, stretch, fc.array(fc.tuple(stretch, piece), { minLength: 2, maxLength: 12 }))
    .map(([start, middle, end, own]) => [...new Set(own.map(([a, b]) => start + a + middle + b + end))]);
  const room = fc.integer({ min: 4, max: 40 });

  test.prop([family, fc.array(fc.nat(40), { minLength: 3 })], tries(200))(
    'no two share a label, even with different room',
    (names, rooms) => {
      const all = names.flatMap((name) => [...new Set(rooms.map((one) => label(name, names, one)))]);
      expect(new Set(all).size).toBe(all.length);
    },
  );

  test.prop([family, room], tries(200))('a label fits, and shows only parts of its name, in order', (names, max) => {
    for (const name of names) {
      const shown = label(name, names, max);
      expect(Array.from(shown).length).toBeLessThanOrEqual(max);
      expect(shown).not.toMatch(/\p{Cs}|…\p{M}/u);
      const pattern = shown.replace(/#\d+$/u, '').replaceAll('.', '\\.').replaceAll('…', '.+');
      expect(name).toMatch(new RegExp(`^${pattern}$`, 'u'));
      if (Array.from(name).length <= max) expect(shown).toBe(name);
    }
  });

  test.prop([family, room], tries(200))('the order of the list and repeats in it change no label', (names, max) => {
    const others = [...names.toReversed(), ...names];
    expect(names.map((name) => label(name, others, max))).toEqual(labels(names, max));
  });
});
