import { useState, type ReactNode } from 'react';
import { fetchLimits, maxFetchBatch, maxFetchWaitSeconds } from '#domain/account/consume.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { HostQuestion } from '#state/frame.ts';
import { literal } from '#text/literal.ts';
import { formatNumber, joinSentences, withUnit } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useSharedFocus } from '#ui/use-shared-focus.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';

export interface FetchParams {
  readonly batch: number;
  readonly wait: DurationMs;
  /** The priority group; `null` if the consumer has none. */
  readonly group: string | null;
}

interface FormProps {
  /** As reported by the consumer's leader; `null` until loaded. */
  readonly config: ConsumerConfig | null;
  readonly disabled: boolean;
  readonly isFetching: boolean;
  readonly question: (count: number) => HostQuestion;
  readonly onFetch: (order: FetchParams) => void;
  readonly onGiveUp: () => void;
  /** Additional buttons. */
  readonly children: ReactNode;
}

/** The parameters of one fetch, within the consumer's limits. */
export function FetchForm({ config, disabled, isFetching, question, onFetch, onGiveUp, children }: FormProps) {
  const { t } = useTranslation();
  const [batch, setBatch] = useState<string | null>(null);
  const [wait, setWait] = useState<string | null>(null);
  const [chosen, setChosen] = useState<string | null>(null);
  const sharedFocus = useSharedFocus();
  const limits = fetchLimits(config);
  const batchText = batch ?? String(Math.min(10, limits.batch));
  const waitText = wait ?? String(Math.min(5, limits.wait));
  const wanted = parseIntInRange(batchText, 1, limits.batch);
  const seconds = parseIntInRange(waitText, 0, limits.wait);
  const groups = config?.priorityGroups ?? [];
  const group = groups.find((name) => name === chosen) ?? groups[0] ?? null;
  const order = wanted === null || seconds === null ? null : { batch: wanted, wait: seconds * 1000, group };
  const batchError = wanted === null ? t('client:fetch.batchInvalid', { max: limits.batch }) : undefined;
  const waitError = seconds === null ? t('client:fetch.waitInvalid', { max: limits.wait }) : undefined;
  return (
    <form noValidate className="flex flex-wrap items-end gap-3" onSubmit={(event) => event.preventDefault()}>
      {group !== null && (
        <div className="w-36">
          <Select
            label={t('client:fetch.group')}
            value={group}
            options={groups.map((value) => ({ value, label: literal(value) }))}
            onValue={setChosen}
          />
        </div>
      )}
      <div className="w-36">
        <TextField
          label={t('client:fetch.batch')}
          inputMode="numeric"
          value={batchText}
          error={batchError}
          onChange={(event) => setBatch(event.target.value)}
        />
      </div>
      <div className="w-36">
        <TextField
          label={t('client:fetch.wait')}
          inputMode="numeric"
          title={t('client:fetch.waitHint')}
          value={waitText}
          error={waitError}
          onChange={(event) => setWait(event.target.value)}
        />
      </div>
      {isFetching ? (
        <Button {...sharedFocus} onClick={onGiveUp}>
          {t('client:fetch.cancel')}
        </Button>
      ) : (
        <GuardedButton
          {...sharedFocus}
          type="submit"
          look="primary"
          data-testid="fetch"
          disabled={disabled}
          refused={batchError ?? waitError}
          question={() => question(wanted ?? 0)}
          onConfirm={() => order !== null && onFetch(order)}
        >
          {t('client:fetch.fetch')}
        </GuardedButton>
      )}
      {children}
      <p className="w-full text-text-2 empty:hidden">
        {joinSentences([
          limits.batch < maxFetchBatch ? t('client:fetch.limitedBatch', { count: limits.batch }) : '',
          limits.wait < maxFetchWaitSeconds
            ? t('client:fetch.limitedWait', { wait: withUnit(formatNumber(limits.wait), 's') })
            : '',
        ])}
      </p>
    </form>
  );
}

function parseIntInRange(text: string, minValue: number, maxValue: number): number | null {
  const number = /^\d{1,4}$/.test(text.trim()) ? Number(text) : null;
  return number !== null && number >= minValue && number <= maxValue ? number : null;
}
