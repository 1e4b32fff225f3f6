import { expect, it } from 'vitest';
import type { Plan } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Removal } from '#domain/base/removal.ts';
import { localMs } from '#domain/base/time.ts';
import { englishTranslator } from '#testing/messages.ts';
import { confirmationText } from './command-text.ts';
import { describeEffect } from './effect-text.ts';
import { commandQuestion } from './guard/questions.ts';

const consumer = consumerKey(streamKey(domainName(''), accountId('APP'), streamName('S')), consumerName('C'));
const reset: Plan = {
  command: { kind: 'consumerReset', consumer, sequence: 30 },
  effect: { kind: 'consumerResets', to: 30, before: null },
  ...{ basis: { leader: null, members: [] }, permit: { kind: 'allowed' }, request: null, cli: '', madeAt: localMs(0) },
};

it.each<[Removal, string]>([
  [{ atLeast: 29, atMost: 29 }, 'Permanently deletes 29 messages.'],
  [
    { atLeast: 1, atMost: 600, likely: 378 },
    'Permanently deletes about 378 messages, judging by their average size, and at most 600.',
  ],
  [{ atLeast: 3, atMost: 2900 }, 'Permanently deletes between 3 and 2,900 messages.'],
  [{ atLeast: 0, atMost: 29 }, 'Can permanently delete up to 29 messages.'],
  [{ atLeast: 0, atMost: null }, 'Can permanently delete an unknown number of messages.'],
])('a change that removes %o says so, also to a host, and asks for a name', async (removes, sentence) => {
  const t = await englishTranslator();
  const plan = { ...reset, removes };
  expect(describeEffect(t, plan, String, { copies: [], consumers: [] }).loss?.title).toBe(sentence);
  expect(commandQuestion(t, plan, String).summary).toContain(sentence);
  expect(confirmationText(plan)).toBe('C');
});

it('the same change needs no name if it removes nothing', async () => {
  expect(describeEffect(await englishTranslator(), reset, String, { copies: [], consumers: [] }).loss).toBeUndefined();
  expect(confirmationText(reset)).toBeNull();
});
