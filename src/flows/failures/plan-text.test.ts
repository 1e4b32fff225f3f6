import { expect, it } from 'vitest';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ResendPlan } from '#domain/failures/resend.ts';
import { englishTranslator } from '#text/english.ts';
import { expectFewWords } from '#testing/plan-words.ts';
import { describeResendPlan } from './plan-text.ts';

const streamOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const stream = streamOf('ORDERS');
const receiver = (name: string, duplicates: number) => ({
  consumer: consumerKey(stream, consumerName(name)),
  messages: 10,
  duplicates,
});
const published = {
  stream,
  messages: 10,
  receivers: [receiver('billing', 0)],
  copiedTo: [],
  isRepublished: false,
};
const none = { direct: [], skipped: {}, removable: 0, inDoubt: 0, mayRepeat: 0, dueRemovals: 0, needsConnection: [] };

const warningsOf = (plan: Partial<ResendPlan>) => textOf(plan).risks;

function textOf(plan: Partial<ResendPlan>) {
  const whole = { ...none, basis: '', messages: 10, publishing: [published], ...plan };
  return describeResendPlan(englishTranslator(), whole, { isDirect: false, removesOriginals: true, rate: null });
}

it('warns of nothing if only the failed consumer gets the messages', () => {
  expect(warningsOf({})).toEqual([]);
});

it('warns of every other receiver, of displaced messages and of those that are left out', () => {
  const receivers = [receiver('archive', 10), receiver('billing', 0), receiver('audit', 4)];
  const publishing = [{ ...published, receivers, copiedTo: [streamOf('MIRROR')], isRepublished: true }];
  expect(warningsOf({ publishing, mayRepeat: 1, skipped: { gone: 2 } })).toEqual([
    'The consumer archive gets 10 messages a second time.\nThe consumer audit gets 10 messages, 4 of them a second time.\n1 message may have arrived before, and could be processed twice.',
    'Mirrors and sources get them too, if their filters match: MIRROR.\nThe stream ORDERS republishes what it stores, so the subscribers of that get them too.',
    '2 messages are left out: the stream no longer has the message',
  ]);
});

it('names each consumer that gets a duplicate, however many there are', () => {
  const names = Array.from({ length: 40 }, (_, at) => `reader-${at}-`);
  const warnings = warningsOf({
    publishing: [{ ...published, receivers: names.map((name) => receiver(name, 10)) }],
  }).join();
  expect(names.filter((name) => !warnings.includes(name))).toEqual([]);
});

it('says that subscribers get what is published, and stays short with many consumers', () => {
  const receivers = Array.from({ length: 8 }, (_, at) => receiver(`reader-${at}`, 0));
  const text = textOf({ publishing: [{ ...published, receivers }], removable: 10 });
  expectFewWords(text);
  expect([text.clients.at(-1), text.details.length]).toEqual(['Subscribers of their subjects get them too.', 5]);
  expect(textOf({ publishing: [] }).clients).toEqual([]);
});
