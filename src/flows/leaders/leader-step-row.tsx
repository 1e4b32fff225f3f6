import { memo } from 'react';
import type { LeaderMove } from '#domain/actions/leaders/leaders.ts';
import type { SequenceStep, SequenceStepState } from '#domain/actions/steps/run-steps.ts';
import { formatRateParts, joinValueAndUnit } from '#text/format.ts';
import { Message } from '#ui/message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { stepStatus } from '#widgets/step-status.ts';

export interface LeaderStepRowProps {
  readonly step: SequenceStep;
  /** `null` for the meta group's step. */
  readonly move: LeaderMove | null;
  /** Whether the request names the new leader, rather than leaving it to the election. */
  readonly steers: boolean;
  readonly state: SequenceStepState | undefined;
}

/** One leader move: its group, old and new leader, and progress. */
export const LeaderStepRow = memo(function LeaderStepRow({
  step,
  move,
  steers,
  state = { kind: 'waiting' },
}: LeaderStepRowProps) {
  const { t } = useTranslation();
  const { mark, word } = stepStatus(t, state);
  const from = <Name text={step.from} />;
  return (
    <li
      className="flex flex-col gap-0.5 border-t border-line py-1.5"
      data-testid="leader-step"
      data-kind={step.command.kind}
      data-state={state.kind}
    >
      <div className="flex items-baseline gap-2">
        <span className="min-w-0 flex-1">
          {move === null ? (
            t('leaders:metaGroup')
          ) : (
            <>
              <AccountPrefix name={move.stream.accountName} />
              <Name text={move.stream.name} />
              {move.consumer !== null && (
                <span className="text-text-3">
                  {' '}
                  <Message
                    id="leaders:consumer"
                    elements={{ name: <Name text={move.consumer.name} className="text-text" /> }}
                  />
                </span>
              )}
            </>
          )}
        </span>
        {move?.consumer === null && (
          <span className="type-small shrink-0 text-text-3">{joinValueAndUnit(formatRateParts(move.rate))}</span>
        )}
      </div>
      <div className="flex flex-wrap items-baseline justify-between gap-x-2 [&_.truncate]:whitespace-normal">
        <span className="type-mono min-w-0 text-text-2">
          {move !== null && steers ? (
            <>
              {from} → <Name text={move.to} />
            </>
          ) : (
            <Message id="leaders:toAnyPeer" elements={{ from }} />
          )}
        </span>
        {state.kind !== 'waiting' && <Status mark={mark} word={word} />}
      </div>
    </li>
  );
});
