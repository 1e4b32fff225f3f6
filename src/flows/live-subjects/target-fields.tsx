import type { AccountId } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import { sendingRefusal } from '#domain/live-subjects/request.ts';
import { coversInboxes } from '#domain/live-subjects/watch.ts';
import { isPublishable } from '#domain/publishing/publish-draft.ts';
import type { AccountReachability } from '#domain/session/access/account-route.ts';
import { literal } from '#text/literal.ts';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';

/** The account and the subject, which the three tabs share. */
export interface SubjectTarget {
  readonly account: AccountId;
  readonly accounts: readonly AccountReachability[];
  readonly subject: string;
  /** The subject with the spaces around it. */
  readonly typed: string;
  readonly isConnected: boolean;
  readonly onAccount: (account: string) => void;
  readonly onType: (text: string) => void;
  /** Call when the subject is used, to put it into the address. */
  readonly onUse: () => void;
}

type SubjectUse = 'subscribe' | 'send';

/** Why nothing can be started now, or `undefined` if it can. */
export function targetRefusal(t: Translate, target: SubjectTarget, use: SubjectUse): string | undefined {
  if (!target.isConnected) return t('client:connection.refused');
  return target.subject === '' ? t('live-subjects:subjectMissing') : subjectFault(t, target.subject, use);
}

function subjectFault(t: Translate, subject: string, use: SubjectUse): string | undefined {
  if (use === 'subscribe') {
    if (!isSubject(subject)) return t('live-subjects:filterInvalid');
    return coversInboxes(subject) ? t('client:notSent.coversInboxes') : undefined;
  }
  if (!isPublishable(subject)) return t('client:publish.subjectInvalid');
  const refusal = sendingRefusal(subject, []);
  return refusal === null ? undefined : t(`client:notSent.${refusal}`);
}

/** Two fields for a row that wraps. With only one account, there is nothing to choose. */
export function TargetFields({ target, use }: { readonly target: SubjectTarget; readonly use: SubjectUse }) {
  const { t } = useTranslation();
  const { account, accounts, subject } = target;
  const known = accounts.map(({ id, name }) => ({ value: String(id), label: literal(name) }));
  const options = known.some(({ value }) => value === account)
    ? known
    : [...known, { value: String(account), label: literal(account) }];
  return (
    <>
      {options.length > 1 && (
        <div className="max-w-48">
          <Select label={t('streams:account')} value={String(account)} options={options} onValue={target.onAccount} />
        </div>
      )}
      <div className="min-w-44 flex-1">
        <TextField
          label={t('messages:subject')}
          name="subject"
          mono
          value={target.typed}
          error={subject === '' ? undefined : subjectFault(t, subject, use)}
          onChange={(event) => target.onType(event.target.value)}
        />
      </div>
    </>
  );
}
