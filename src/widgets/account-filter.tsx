import type { AccountModel } from '../domain/cluster/model/cluster-model';
import { Select } from '../ui/field';
import { useTranslation } from '../ui/translate';
import { literal } from './literal';

interface AccountFilterProps {
  /** `undefined`: not known yet. */
  readonly accounts: readonly AccountModel[] | undefined;
  /** An account's ID, or `''` for all. */
  readonly value: string;
  readonly onValue: (account: string) => void;
}

/** Narrows a list to one of the accounts with JetStream. */
export function AccountFilter({ accounts = [], value, onValue }: AccountFilterProps) {
  const { t } = useTranslation();
  return (
    <Select
      label={t('streams:account')}
      labelHidden
      value={value}
      options={[
        { value: '', label: t('streams:anyAccount') },
        ...accounts.map(({ id, name }) => ({ value: String(id), label: literal(name) })),
      ]}
      onValue={onValue}
    />
  );
}
