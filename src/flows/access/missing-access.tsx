import { useState } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { literal } from '#text/literal.ts';
import { fullName } from '#text/name-label.ts';
import { Select } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountSignIn } from './account-sign-in.tsx';

interface MissingAccessProps {
  /** May repeat an account. */
  readonly accounts: readonly AccountId[];
  readonly onConnected?: () => void;
}

/** For a task that spans accounts: offers the sign-in to those that it cannot reach, one at a time. */
export function MissingAccess({ accounts, onConnected }: MissingAccessProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const [chosen, setChosen] = useState<AccountId | null>(null);
  const missing = [...new Set(accounts)].sort();
  const account = missing.find((one) => one === chosen) ?? missing[0];
  if (account === undefined) return null;
  const title =
    missing.length === 1 ? t('access:missing', { name: fullName(nameOf(account)) }) : t('access:missingSeveral');
  return (
    <Notice
      tone="warn"
      title={title}
      actions={<AccountSignIn account={account} alternative="import" onConnected={onConnected} />}
    >
      {missing.length > 1 && (
        <Select
          label={t('access:account')}
          value={account}
          options={missing.map((value) => ({ value, label: literal(nameOf(value)) }))}
          onValue={setChosen}
        />
      )}
    </Notice>
  );
}
