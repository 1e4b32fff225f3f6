import { expect, it } from 'vitest';
import { readDeliveries } from './delivered-message.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const delivery = (reply: string) => ({
  ...{ subject: bytes('订单.1'), reply: bytes(reply) },
  ...{ headerBlock: bytes('NATS/1.0\r\nA: b\r\n\r\n'), body: bytes('x') },
});

it.each(['$JS.ACK.S.c.1.7.3.%.0', '$JS.ACK._.HASH.订单.c.1.7.3.%.0', '$JS.ACK.1.1.1.1.1.7.3.%.0.token'])(
  'reads the ack subject %s',
  (reply) => {
    const [message] = readDeliveries([delivery(reply.replace('%', '1700000000120000300'))], 3);
    const { seq, subject, time, timeText, headers } = message!;
    expect({ seq, subject, time, timeText, headers }).toEqual({
      ...{ seq: 7, subject: '订单.1', time: 1_700_000_000_120, timeText: '2023-11-14T22:13:20.1200003Z' },
      headers: { kind: 'read', fields: [['A', 'b']] },
    });
  },
);

it('keeps a sequence exact, and writes a whole second as servers do', () => {
  const [message] = readDeliveries([delivery('$JS.ACK.S.c.1.9007199254740993.1.1700000000000000000.0')], 1);
  expect([message?.seq, message?.timeText]).toEqual([9_007_199_254_740_993n, '2023-11-14T22:13:20Z']);
});

it('restores a subject that an older server has cut at an @', () => {
  const cut = (number: number) => delivery(`$JS.ACK.S@1.c.1.7.${number}.1700000000000000000.5@a.b@c.d`);
  expect(readDeliveries([cut(1), cut(2)], 1).map(({ subject }) => subject)).toEqual(Array(2).fill('a.b@c.d@订单.1'));
});

it('stops at a delivery that was lost, and reads nothing that no consumer has sent', () => {
  const deliveries = [1, 2, 4].map((number) =>
    delivery(`$JS.ACK.S.c.1.${number * 10}.${number}.1700000000000000000.0`),
  );
  expect(readDeliveries(deliveries, 1).map(({ seq }) => seq)).toEqual([10, 20]);
  expect(readDeliveries(deliveries.slice(1), 1)).toEqual([]);
  expect(readDeliveries([delivery('reply.here')], 1)).toEqual([]);
});
