import type { BackupFault } from '#domain/backups/backup.ts';
import { maxBackupBytes } from '#domain/base/files.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { describeOverBudget, describeServiceRefusal } from '#widgets/service-refusal.ts';

/** Error codes that get a plain explanation in addition to the server's message. */
const explainedErrorCodes = [
  '10002',
  '10008',
  '10023',
  '10028',
  '10047',
  '10054',
  '10059',
  '10060',
  '10070',
  '10071',
  '10077',
  '10109',
  '10166',
] as const;

/** Describes why a request failed. The server's message is shown literally. */
export function describeQueryFailure(t: Translate, failure: AccountQueryError | OpError): string {
  if (!('kind' in failure))
    return (
      describeServiceRefusal(t, failure) ?? t(`client:failure.${failure.code === 'engineLost' ? 'cutOff' : 'lost'}`)
    );
  switch (failure.kind) {
    case 'tooLarge':
      return t('client:failure.tooLarge', { limit: formatBytes(failure.limitBytes) });
    case 'refused': {
      const { code, description } = failure;
      const text = literal(description);
      if (code === null) return t('client:failure.refused', { text });
      const refusal = t('client:failure.refusedCode', { text, code: String(code) });
      const plain = explainedErrorCodes.find((one) => one === String(code));
      return plain === undefined ? refusal : joinSentences([t(`client:error.${plain}`), refusal]);
    }
    case 'overBudget':
      return describeOverBudget(t, failure);
    case 'notSent':
      return t(`client:notSent.${failure.reason}`);
    case 'connectionLost':
      return t(failure.isExpired === true ? 'client:failure.expired' : 'client:failure.connectionLost');
    case 'noAccess':
    case 'needsConnection':
    case 'notLive':
    case 'silent':
    case 'outcomeUnknown':
    case 'nobodyListens':
    case 'denied':
    case 'unsendable':
    case 'sharedSubjects':
    case 'tooLargeForLeaf':
    case 'unreadable':
    case 'aborted':
      return t(`client:failure.${failure.kind}`);
  }
}

/** Describes why a backup failed or cannot be restored. */
export function describeBackupFault(t: Translate, fault: BackupFault): string {
  return t(`backup:fault.${fault}`, { limit: formatBytes(maxBackupBytes) });
}
