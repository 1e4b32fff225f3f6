import { useState, type SubmitEvent } from 'react';
import type { Period } from '#lib/period.ts';
import { isUtcShown } from '#text/locale.ts';
import { readPeriod, typedTime } from '#text/typed-period.ts';
import { Button } from '#ui/button.tsx';
import { TextField } from '#ui/field.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { chooseUtc } from '#ui/time-zone.ts';
import { useTranslation } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';

interface PeriodFormProps {
  readonly period: Period | null;
  readonly onPeriod: (period: Period) => void;
}

export function PeriodForm({ period, onPeriod }: PeriodFormProps) {
  const { t } = useTranslation();
  const [typed, setTyped] = useState<{ readonly from?: string; readonly to?: string }>({});
  const [fault, setFault] = useState<'from' | 'to' | 'order' | 'future' | null>(null);
  // What is not edited follows the time zone.
  const { from = period ? typedTime(period.from) : '', to = period ? typedTime(period.to) : '' } = typed;
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const now = currentTime();
    const read = readPeriod(from, to, now);
    if (read.ok && read.value.from < now) onPeriod(read.value);
    else setFault(read.ok ? 'future' : read.error);
  };
  const error =
    fault === null ? undefined : t(`trends:period.fault.${fault === 'from' || fault === 'to' ? 'time' : fault}`);
  const isOfStart = fault === 'from' || fault === 'future';
  return (
    <form onSubmit={submit} className="flex flex-col gap-2.5 p-2 text-left text-wrap">
      <TextField
        mono
        label={t('trends:period.from')}
        placeholder="03:10"
        value={from}
        error={isOfStart ? error : undefined}
        onChange={({ target }) => setTyped({ ...typed, from: target.value })}
      />
      <TextField
        mono
        label={t('trends:period.to')}
        hint={t('trends:period.hint')}
        value={to}
        error={isOfStart ? undefined : error}
        onChange={({ target }) => setTyped({ ...typed, to: target.value })}
      />
      <div className="flex flex-wrap items-center justify-between gap-2">
        <Segmented
          label={t('trends:period.zone')}
          current={isUtcShown() ? 'utc' : 'local'}
          options={[
            { id: 'local', label: t('trends:period.local') },
            { id: 'utc', label: 'UTC' },
          ]}
          onChoose={(zone) => chooseUtc(zone === 'utc')}
        />
        <Button type="submit" look="primary">
          {t('trends:period.apply')}
        </Button>
      </div>
    </form>
  );
}
