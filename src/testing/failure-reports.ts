import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import { FailureLedger } from '#domain/failures/ledger.ts';
import type { FailureReport } from '#domain/failures/tracked-message.ts';

export const consumerOf = (name: string, account = 'APP', stream = 'S') =>
  consumerKey(streamKey(domainName(''), accountId(account), streamName(stream)), consumerName(name));

const worker = consumerOf('worker');

/** An advisory about a message of `APP/S/worker`, which is sent and received at the time that equals its sequence. */
export function aFailure(sequence: number, more?: Partial<FailureReport>): FailureReport {
  const [at, time] = [localMs(sequence), serverMs(sequence)];
  return Object.assign(
    { consumer: worker, sequence, event: 'maxDeliveries' as const, deliveries: 3, why: null, at, time },
    more,
  );
}

export function ledgerOf(reports: Iterable<FailureReport>): FailureLedger {
  const ledger = new FailureLedger();
  for (const report of reports) ledger.report(report);
  return ledger;
}

/** The advisories about the sequences from 1 to `count`. */
export const failuresUpTo = (count: number) => Array.from({ length: count }, (_, index) => aFailure(index + 1));
