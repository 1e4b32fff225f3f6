import type { AccountId } from '#domain/base/ids.ts';
import type { AccountModel } from '#domain/cluster/model/cluster-model.ts';
import { literal } from '#text/literal.ts';
import { Select } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';

interface AccountFilterProps {
  /** `null`: not known yet. */
  readonly cluster: { readonly accounts: readonly AccountModel[]; readonly tenant?: AccountId } | null;
  /** An account's ID, or `''` for all. */
  readonly value: string;
  readonly onValue: (account: string) => void;
}

/** Narrows a list to one of the accounts with JetStream, if there is a choice. */
export function AccountFilter({ cluster, value, onValue }: AccountFilterProps) {
  const { t } = useTranslation();
  if (cluster?.tenant !== undefined || (cluster?.accounts.length === 1 && value === '')) return null;
  return (
    <Select
      label={t('streams:account')}
      labelHidden
      value={value}
      options={[
        { value: '', label: t('streams:anyAccount') },
        ...(cluster?.accounts ?? []).map(({ id, name }) => ({ value: String(id), label: literal(name) })),
      ]}
      onValue={onValue}
    />
  );
}
