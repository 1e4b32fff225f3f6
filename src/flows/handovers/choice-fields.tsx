import { useState } from 'react';
import { streamKey, streamName, streamPlace } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import {
  comeBackStages,
  retentions,
  storages,
  type ConversionChoices,
  type DestinationAccount,
  type FailoverChoices,
  type HandoverChoices,
} from '#domain/handovers/handover.ts';
import type { HandoverPlan } from '#domain/handovers/plan.ts';
import { useRequest } from '#state/engine/queries.ts';
import { useClusterList } from '#state/service/use-cluster-list.ts';
import { literal } from '#text/literal.ts';
import { RadioField } from '#ui/choice-field.tsx';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';

export function firstChoices(kind: HandoverChoices['kind'], { key: stream, config }: StreamModel): HandoverChoices {
  if (kind === 'failOver') return { kind, stream, subjects: [] };
  if (kind === 'comeBack') return { kind, stream, until: 'recover' };
  const settings = { storage: config?.storage ?? 'file', retention: config?.retention ?? 'limits' };
  return { kind, stream, to: { cluster: null, stream }, ...settings, replicas: config?.replicas ?? 1 };
}

interface FieldsProps<Choices> {
  readonly choices: Choices;
  readonly onChange: (choices: Choices) => void;
}

export function ChoiceFields({
  choices,
  plan,
  onChange,
}: FieldsProps<HandoverChoices> & { readonly plan: HandoverPlan | null }) {
  const { t } = useTranslation();
  if (choices.kind === 'convert') return <ConversionFields choices={choices} onChange={onChange} />;
  if (choices.kind === 'failOver') {
    const isNeeded =
      choices.subjects.length > 0 || plan?.obstacles.some(({ code }) => code === 'needsSubjects') === true;
    return <SubjectsField choices={choices} isNeeded={isNeeded} onChange={onChange} />;
  }
  return (
    <RadioField
      label={t('handovers:fields.until')}
      value={choices.until}
      options={comeBackStages.map((value) => ({ value, label: t(`handovers:until.${value}`) }))}
      onValue={(until) => onChange({ ...choices, until })}
    />
  );
}

/** Shown once it turns out that the origin's subjects are unknown. */
function SubjectsField({ choices, isNeeded, onChange }: FieldsProps<FailoverChoices> & { readonly isNeeded: boolean }) {
  const { t } = useTranslation();
  const [typed, setTyped] = useState<string | null>(null);
  if (!isNeeded && typed === null) return null;
  return (
    <TextField
      label={t('handovers:fields.subjects')}
      hint={t('handovers:fields.subjectsHint')}
      mono
      value={typed ?? ''}
      onChange={({ target: { value } }) => {
        setTyped(value);
        onChange({ ...choices, subjects: value.split(/[\s,]+/).filter((subject) => subject !== '') });
      }}
    />
  );
}

const idOf = ({ cluster, domain, account }: Omit<DestinationAccount, 'accountName'>) =>
  JSON.stringify([cluster, domain, account]);

function ConversionFields({ choices, onChange }: FieldsProps<ConversionChoices>) {
  const { t } = useTranslation();
  const { data } = useRequest('handoverDestinations', null, { refetchInterval: 10_000 });
  const destinations = data?.ok === true ? data.value : [];
  const { clusters } = useClusterList(destinations.some(({ cluster }) => cluster !== null));
  const place = { ...streamPlace(choices.to.stream), cluster: choices.to.cluster };
  const moveTo = ({ cluster, domain, account, name }: typeof place) =>
    onChange({ ...choices, to: { cluster, stream: streamKey(domain, account, name) } });
  const labelOf = ({ cluster, domain, accountName }: DestinationAccount) =>
    literal(
      [clusters.find(({ id }) => id === cluster)?.label ?? cluster, domain, accountName].filter(Boolean).join(' / '),
    );
  return (
    <div className="grid grid-cols-6 gap-x-3 gap-y-2 *:col-span-2 *:nth-[-n+2]:col-span-3">
      <TextField
        label={t('handovers:fields.name')}
        mono
        value={place.name}
        onChange={({ target }) => moveTo({ ...place, name: streamName(target.value) })}
      />
      <Select
        label={t('handovers:fields.destination')}
        value={idOf(place)}
        options={destinations.map((one) => ({ value: idOf(one), label: labelOf(one) }))}
        onValue={(id) => moveTo({ ...place, ...destinations.find((one) => idOf(one) === id) })}
      />
      <Select
        label={t('streams:storage')}
        value={choices.storage}
        options={storages.map((value) => ({ value, label: t(`streams:storages.${value}`) }))}
        onValue={(storage) => onChange({ ...choices, storage })}
      />
      <Select
        label={t('streams:retention')}
        value={choices.retention}
        options={retentions.map((value) => ({ value, label: t(`handovers:retentions.${value}`) }))}
        onValue={(retention) => onChange({ ...choices, retention })}
      />
      <Select
        label={t('streams:replicas')}
        value={String(choices.replicas)}
        options={['1', '2', '3', '4', '5'].map((value) => ({ value, label: `R${value}` }))}
        onValue={(replicas) => onChange({ ...choices, replicas: Number(replicas) })}
      />
    </div>
  );
}
