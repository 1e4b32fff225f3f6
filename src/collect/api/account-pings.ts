import type { Clock } from '#domain/base/clock.ts';
import { err, ok } from '#lib/result.ts';
import { subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';

/** Every account imports this, and every server answers it with its name. */
export const accountPing = {
  subject: subject('$SYS', 'REQ', 'ACCOUNT', 'PING', 'STATZ'),
  body: '{"include_unused":true}',
  family: 'responder',
} as const;

/** For a user who may not send that: the connected server's PONG counts as its answer. */
export function protocolPings(transport: Transport, clock: Clock): Pick<Transport, 'gather'> {
  return {
    async gather(on, _body, { expect }) {
      const startedAt = clock.now();
      const pong = await transport.rtt();
      if (!pong.ok) return pong;
      if (transport.server === null) return err({ code: 'interrupted' });
      const { name, id, version: ver, cluster, domain } = transport.server;
      const receivedAt = clock.now();
      const server = { name, id, ver, cluster, domain, jetstream: domain !== undefined, time: new Date(receivedAt) };
      const payload = new TextEncoder().encode(JSON.stringify({ server }));
      const reply = { subject: on, payload, receivedAt };
      const complete = typeof expect === 'function' && expect(reply);
      return ok({ replies: [reply], damaged: [], complete, interrupted: false, startedAt, endedAt: receivedAt });
    },
  };
}
