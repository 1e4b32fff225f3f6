import { expect, it } from 'vitest';
import { localMs } from '../domain/base/time';
import { decodeEvent } from './decode-event';

it('an imported advisory is attributed to the account named by its prefix', () => {
  const type = 'io.nats.jetstream.advisory.v1.consumer_pause';
  const paused = { type, id: 'x', timestamp: '2026-12-24T16:37:09Z', stream: 'S', consumer: 'C', paused: true };
  const payload = new TextEncoder().encode(JSON.stringify(paused));
  const read = (prefix: string) => decodeEvent(`${prefix}$JS.EVENT.ADVISORY.CONSUMER.PAUSE.S.C`, payload, localMs(5));
  expect(read('APP.')).toMatchObject({ value: [{ advisory: { event: 'consumerPaused', account: 'APP' } }] });
  expect(read('')).toMatchObject({ value: [{ advisory: { account: null } }] });
});
