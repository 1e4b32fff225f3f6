import { stopsCopy } from '#domain/streaming/move/hindrances.ts';
import type { ChannelPlan, MovePlan } from '#domain/streaming/move/move.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Message } from '#ui/message.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { sumOf } from './columns.tsx';
import { FailureNotice } from './move-notices.tsx';
import { useMoveRequest } from './use-move-request.ts';

interface StartPanelProps {
  readonly plan: MovePlan;
  /** `false`: the choices have changed since this plan was made. */
  readonly isCurrent: boolean;
  readonly busyWith: string | null;
  readonly onStart: () => void;
  readonly onReport: (() => void) | null;
}

/** What starting does, in numbers, and the button that does it. */
export function StartPanel({ plan, isCurrent, busyWith, onStart, onReport }: StartPanelProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const { send, waiting, failure } = useMoveRequest();
  const moved = plan.channels.filter(({ isSkipped, progress }) => !isSkipped && progress.kind !== 'switched');
  const created = moved.filter(({ progress }) => progress.kind === 'new').length;
  const begun = moved.length - created;
  const account = literal(nameOf(plan.choices.account));
  const label = t(begun === 0 ? 'streaming-move:start.copy' : 'streaming-move:start.continue', { count: moved.length });
  const refusal = refusalOf(t, moved, busyWith);
  const amount = {
    count: sumOf(moved, ({ messages }) => messages),
    bytes: formatBytes(sumOf(moved, ({ bytes }) => bytes)),
  };
  return (
    <Panel
      title={t('streaming-move:start.title')}
      meta={<Message id="streaming-move:start.madeAt" elements={{ age: <Age at={plan.madeAt} /> }} />}
    >
      <div className="flex max-w-[60rem] flex-col gap-3">
        {moved.length > 0 && (
          <p data-testid="move-consequence">
            {joinSentences([
              created === 0 ? '' : t('streaming-move:start.creates', { count: created, account }),
              begun === 0 ? '' : t('streaming-move:start.begun', { count: begun, account }),
              t('streaming-move:start.amount', amount),
              t('streaming-move:start.harmless'),
            ])}
          </p>
        )}
        <p className={refusal === undefined ? 'text-text-2' : 'text-warn-ink'}>
          {refusal ?? t('streaming-move:copy.home')}
        </p>
        {failure !== null && <FailureNotice title={t('streaming-move:start.refused')} failure={failure} />}
        <div className="flex flex-wrap gap-2">
          <GuardedButton
            look="primary"
            data-testid="move-start"
            refused={waiting ?? (isCurrent ? refusal : t('streaming-move:loading'))}
            question={() => ({ action: 'controlMove', summary: label })}
            onConfirm={() => {
              onStart();
              send({ kind: 'copy', choices: plan.choices });
            }}
          >
            {label}
          </GuardedButton>
          {onReport !== null && <Button onClick={onReport}>{t('streaming-move:start.report')}</Button>}
        </div>
      </div>
    </Panel>
  );
}

function refusalOf(t: Translate, moved: readonly ChannelPlan[], busyWith: string | null): string | undefined {
  if (busyWith !== null) return t('streaming-move:start.busy', { system: literal(busyWith) });
  if (moved.length === 0) return t('streaming-move:refused.nothingToMove');
  return moved.some(({ obstacle }) => stopsCopy(obstacle)) ? t('streaming-move:refused.obstacles') : undefined;
}
