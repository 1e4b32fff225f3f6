import type { ClusterRow } from '#contract/features/cluster.ts';
import { literal } from '#text/literal.ts';
import { Select } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';

interface AccountChoiceProps {
  readonly cluster: ClusterRow;
  readonly account: string;
  readonly domain: string;
  readonly onChoose: (place: { readonly account: string; readonly domain: string }) => void;
}

/** A tenant has one account, and so has a choice only between domains. */
export function hasPlaceChoice({ tenant, metas }: ClusterRow): boolean {
  return tenant === undefined || metas.length > 1;
}

/** Chooses the account to create in, and the domain if there are several. */
export function AccountChoice({ cluster, account, domain, onChoose }: AccountChoiceProps) {
  const { t } = useTranslation();
  const domains = cluster.metas.map((meta) => String(meta.domain));
  if (!hasPlaceChoice(cluster)) return null;
  return (
    <div className="grid gap-4 @xl:grid-cols-2">
      {cluster.tenant === undefined && (
        <Select
          label={t('wizard:account')}
          value={account}
          options={[
            ...(account === '' ? [{ value: '', label: t('wizard:chooseAccount') }] : []),
            ...cluster.accounts.map(({ id, name }) => ({ value: String(id), label: literal(name) })),
          ]}
          onValue={(next) =>
            onChoose({ account: next, domain: domains.includes(domain) ? domain : (domains[0] ?? '') })
          }
        />
      )}
      {domains.length > 1 && (
        <Select
          label={t('wizard:domain')}
          value={domain}
          options={domains.map((one) => ({ value: one, label: one === '' ? t('wizard:plainDomain') : literal(one) }))}
          onValue={(next) => onChoose({ account, domain: next })}
        />
      )}
    </div>
  );
}
