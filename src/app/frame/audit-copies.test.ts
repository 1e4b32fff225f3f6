import { expect, it, onTestFinished, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { EngineStatus } from '#engine/protocol.ts';
import { err } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { auditCopier } from './audit-copies.ts';
import type { Send } from './host-link.ts';

const stream = streamKey(domainName(''), accountId('ORDERS'), streamName('NEW'));

it.each([
  ['dana', { name: 'dana', role: 'operator' }, { user: 'admin', userName: 'Admin' }],
  ['ada', null, { user: 'UKEY', userName: 'ada' }],
  ['orders', null, { user: 'orders' }],
] as const)('names %s as the actor of the person %j and the NATS user %j', async (actor, person, identity) => {
  const client = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'build');
  onTestFinished(() => client.close());
  client.state.setState({ person, status: { identity } as EngineStatus });
  const send = vi.fn<Send>();
  const ending = Promise.resolve(err({ code: 'engineLost' } as const));
  auditCopier(client, send)({ kind: 'streamDelete', stream }, ending);
  // The outcome may come after a sign-out.
  client.forgetSession();
  await ending;
  expect(send.mock.calls).toMatchObject([
    ['audit', { event: { actor, target: 'ORDERS/NEW', phase: 'intent' } }],
    ['audit', { event: { actor, target: 'ORDERS/NEW', phase: 'result', outcome: 'engineLost' } }],
  ]);
});
