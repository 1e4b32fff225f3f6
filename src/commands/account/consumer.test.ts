import { expect, it } from 'vitest';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { createCommands } from '#commands/create-commands.ts';
import { requestConsumerInfo } from './consumer.ts';

const consumer = consumerKey(streamKey(domainName(''), accountId('APP'), streamName('S')), consumerName('C'));
const notFound = { error: { code: 404, err_code: 10014, description: 'consumer not found' } };

/** Whether an existing consumer is found when the first `times` requests get "not found" after `after` ms. */
async function isFoundAfter(after: number, times: number) {
  const session = await commandSession(createCommands);
  session.stream.consumers = ['C'];
  const { clock, transport } = session;
  const request = transport.request.bind(transport);
  let denied = 0;
  transport.request = (subject, ...rest) => {
    if (!subject.includes('CONSUMER.INFO') || denied === times) return request(subject, ...rest);
    denied += 1;
    return new Promise((resolve) => void clock.after(after, () => resolve(replyOf(notFound))));
  };
  const asked = requestConsumerInfo(session.commands.pipeline, consumer);
  await clock.advance(after);
  await clock.advance(after);
  return (await asked).ok;
}

it('"consumer not found" is trusted if it arrives immediately, and otherwise only when repeated', async () => {
  expect(await isFoundAfter(10, 1)).toBe(false);
  expect(await isFoundAfter(500, 1)).toBe(true);
  expect(await isFoundAfter(500, 2)).toBe(false);
});
