import { expect, it } from 'vitest';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '../../domain/base/ids';
import { commandSession, replyOf } from '../../testing/command-session';
import { createCommands } from '../create-commands';

const consumer = consumerKey(streamKey(domainName(''), accountId('APP'), streamName('S')), consumerName('C'));
const command = { kind: 'consumerDelete', consumer } as const;
const notFound = { error: { code: 404, err_code: 10014, description: 'consumer not found' } };

/** The permit for an existing consumer when the first `times` requests get "not found" after `after` ms. */
async function permitAfter(after: number, times: number) {
  const session = await commandSession(createCommands);
  session.stream.consumers = ['C'];
  // The first plan loads the required modules.
  expect((await session.plan(command)).permit).toEqual({ kind: 'allowed' });
  const { clock, transport } = session;
  const request = transport.request.bind(transport);
  let denied = 0;
  transport.request = (subject, ...rest) => {
    if (!subject.includes('CONSUMER.INFO') || denied === times) return request(subject, ...rest);
    denied += 1;
    return new Promise((resolve) => void clock.after(after, () => resolve(replyOf(notFound))));
  };
  const planning = session.plan(command);
  await clock.advance(after);
  await clock.advance(after);
  return (await planning).permit;
}

it('"consumer not found" is trusted if it arrives immediately, and otherwise only when repeated', async () => {
  const gone = { kind: 'refused', reason: 'consumerGone' };
  expect(await permitAfter(10, 1)).toEqual(gone);
  expect(await permitAfter(500, 1)).toEqual({ kind: 'allowed' });
  expect(await permitAfter(500, 2)).toEqual(gone);
});
