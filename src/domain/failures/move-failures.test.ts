import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { FailureLedger } from './ledger.ts';
import { moveFailures } from './move-failures.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

it.for([
  ['limits', 'limits', 1, ['T']],
  ['limits', 'workqueue', null, ['T']],
  ['limits', 'workqueue', 1, ['S']],
  ['workqueue', 'workqueue', null, []],
] as const)('from %s to %s, a failure with the kept copy %s is listed under %j', ([old, wanted, kept, streams]) => {
  const ledger = new FailureLedger();
  const consumer = consumerKey(keyOf('S'), consumerName('A'));
  ledger.report({ consumer, sequence: 5, event: 'maxDeliveries', deliveries: 3, why: null, at: at(0), time: null });
  ledger.change(ledger.failures[0]!, { kept });
  moveFailures(ledger, { from: keyOf('S'), to: keyOf('T'), lastSeq: 9, retentions: [old, wanted] });
  expect(ledger.failures.map(({ stream }) => stream)).toEqual(streams.map(keyOf));
});
