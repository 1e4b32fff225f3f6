import { expect, it } from 'vitest';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '../../domain/base/ids';
import { commandSession, replyOf } from '../../testing/command-session';
import { createCommands } from '../create-commands';

const consumer = consumerKey(streamKey(domainName(''), accountId('APP'), streamName('S')), consumerName('C'));
const command = { kind: 'consumerDelete', consumer } as const;
const notFound = { error: { code: 404, err_code: 10014, description: 'consumer not found' } };

/** What is said of a consumer that is there, when a server says `after` so many ms that it is not, the first `times`. */
async function permitAfter(after: number, times: number) {
  const session = await commandSession(createCommands);
  session.stream.consumers = ['C'];
  // What it takes is loaded with the first.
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

it('that there is no such consumer is believed at once by who says it at once, else when it is said again', async () => {
  const gone = { kind: 'refused', reason: 'consumerGone' };
  expect(await permitAfter(10, 1)).toEqual(gone);
  expect(await permitAfter(500, 1)).toEqual({ kind: 'allowed' });
  expect(await permitAfter(500, 2)).toEqual(gone);
});
