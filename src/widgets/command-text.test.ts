import { expect, it } from 'vitest';
import type { VerifiedResult } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { englishTranslator } from '#testing/messages.ts';
import { commandTargetPath, describeOutcome } from './command-text.ts';

it('the target of an action starts with the account name', () => {
  const [account, domain] = [accountId('AKEY'), domainName('')];
  const stream = streamKey(domain, account, streamName('S'));
  const nameOf = (id: string) => (id === 'AKEY' ? 'my shop' : id);
  expect(commandTargetPath({ kind: 'streamDelete', stream }, nameOf)).toBe('my shop/S');
  expect(commandTargetPath({ kind: 'streamCreate', account, domain, config: '{"name":"N"}' }, nameOf)).toBe(
    'my shop/N',
  );
  const consumer = consumerKey(stream, consumerName('C'));
  expect(commandTargetPath({ kind: 'consumerDelete', consumer }, nameOf)).toBe('my shop/S/C');
});

it('an action that was not sent gives the reason as a sentence', async () => {
  const { text } = describeOutcome(await englishTranslator(), { kind: 'aborted', reason: 'leaderSilent' });
  expect(text).toBe('Not sent. The leader is not responding.');
});

it('connection IDs and sequences have no digit separators', async () => {
  const t = await englishTranslator();
  const textOf = (result: VerifiedResult) => describeOutcome(t, { kind: 'verified', result, tookMs: 5 }).text;
  expect(textOf({ kind: 'clientGone', cid: 12_345 })).toContain('#12345');
  expect(textOf({ kind: 'reset', next: 12_345 })).toContain('sequence 12345');
});
