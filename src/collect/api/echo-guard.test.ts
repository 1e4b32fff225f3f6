import { expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import type { AnsweredRequest, Transport } from '#transport/transport.ts';
import { EchoGuard } from './echo-guard.ts';

it('counts the read of a stored message only if it fails, because only then is there an advisory', () => {
  const tenant = accountId('APP');
  const guard = new EchoGuard({ clock: fakeClock(), tenant, prefixOf: () => null });
  const totalAfter = (reply: object) => {
    const payload = new TextEncoder().encode(JSON.stringify(reply));
    const request = { subject: '$JS.API.STREAM.MSG.GET.S', body: new Uint8Array(), replies: [{ payload }] };
    const onAnswered = (listener: (answered: AnsweredRequest) => void) => listener(request as never);
    guard.meter({ onAnswered } as unknown as Transport);
    return guard.totalOf(tenant);
  };
  expect(totalAfter({ message: { seq: 1 } })).toBe(0);
  expect(totalAfter({ error: { code: 404, err_code: 10_037 } })).toBeGreaterThan(700);
});
