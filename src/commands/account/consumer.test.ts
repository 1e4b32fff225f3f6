import { expect, it } from 'vitest';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { createCommands } from '#commands/create-commands.ts';
import { findConsumer } from './account.ts';

const consumer = consumerKey(streamKey(domainName(''), accountId('APP'), streamName('S')), consumerName('C'));
const notFound = { error: { code: 404, err_code: 10014, description: 'consumer not found' } };

/** Looks for a consumer while the first `times` requests get "not found". */
async function find(consumers: string[], times: number) {
  const session = await commandSession(createCommands);
  session.stream.consumers = consumers;
  const { clock, transport } = session;
  const request = transport.request.bind(transport);
  let denied = 0;
  transport.request = (subject, ...rest) => {
    if (!subject.includes('CONSUMER.INFO') || denied === times) return request(subject, ...rest);
    denied += 1;
    return new Promise((resolve) => void clock.after(500, () => resolve(replyOf(notFound))));
  };
  const asked = findConsumer(session.commands.pipeline, consumer);
  await clock.advance(500);
  await clock.advance(500);
  return asked;
}

it('"consumer not found" counts only if the meta leader does not list the consumer', async () => {
  expect(await find([], 1)).toEqual({ ok: true, value: null });
  expect(await find(['C'], 1)).toMatchObject({ ok: true, value: { config: {} } });
  expect(await find(['C'], 2)).toEqual({ ok: false, error: { kind: 'silent' } });
});
