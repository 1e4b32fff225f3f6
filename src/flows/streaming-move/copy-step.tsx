import type { ReactNode } from 'react';
import { isPassing } from '#domain/streaming/move/hindrances.ts';
import type { ChannelProgress, MoveRun } from '#domain/streaming/move/move.ts';
import { isMoving } from '#state/actions/use-move.ts';
import { formatAge, formatCount, formatRateParts, joinValueAndUnit, unknownText } from '#text/format.ts';
import { formatClock } from '#text/locale.ts';
import { Bar } from '#ui/bar.tsx';
import { Button } from '#ui/button.tsx';
import { StatRow } from '#ui/key-values.tsx';
import { Message } from '#ui/message.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useSharedFocus } from '#ui/use-shared-focus.ts';
import { Age } from '#widgets/age.tsx';
import { Status } from '#widgets/status.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { nameList } from '#text/name-list.ts';
import { leftOf, sumOf } from './columns.tsx';
import { ChannelNotices, FailureNotice, maxNamesShown } from './move-notices.tsx';
import { describeTrouble } from './move-text.ts';
import { ProgressTable } from './progress-table.tsx';
import { useMoveRequest } from './use-move-request.ts';

interface CopyStepProps {
  readonly run: MoveRun;
  readonly onReplan: () => void;
  /** Shown between the totals and the channels. */
  readonly children: ReactNode;
}

const marks = {
  copying: 'busy',
  following: 'ok',
  switching: 'busy',
  paused: 'unknown',
  switched: 'ok',
  failed: 'crit',
} as const;

/** How far the copy has come, in all and in each channel, and what holds it up. */
export function CopyStep({ run, onReplan, children }: CopyStepProps) {
  const { t } = useTranslation();
  const sharedFocus = useSharedFocus();
  const { send, waiting, failure } = useMoveRequest();
  const { phase, channels } = run;
  const copied = sumOf(channels, (one) => one.copied);
  const left = channels.some((one) => leftOf(one) === null) ? null : sumOf(channels, (one) => one.left);
  const isAllCopied = left === 0 && phase !== 'copying';
  const resume = t('streaming-move:copy.continue');
  const troubles = channels.flatMap(({ channel: name, trouble }) => {
    if (trouble === null) return [];
    const tone = isPassing(trouble) ? ('warn' as const) : ('crit' as const);
    return [{ name, state: trouble.kind, tone, text: describeTrouble(t, trouble) }];
  });
  const isHeldUp = troubles.length > 0 && (phase === 'copying' || phase === 'following');
  return (
    <>
      <Panel
        title={t('streaming-move:step.copy')}
        meta={<Message id="streaming-move:asOf" elements={{ age: <Age at={run.at} /> }} />}
        right={
          isMoving(run) ? (
            <Button
              {...sharedFocus}
              refused={phase === 'switching' ? t('streaming-move:phase.switching') : waiting}
              onClick={() => send({ kind: 'pause' })}
            >
              {t('streaming-move:copy.pause')}
            </Button>
          ) : (
            <>
              <Button onClick={onReplan}>{t('streaming-move:replan')}</Button>
              <GuardedButton
                {...sharedFocus}
                look="primary"
                refused={waiting}
                question={() => ({ action: 'controlMove', summary: resume })}
                onConfirm={() => send({ kind: 'copy', choices: run.choices })}
              >
                {resume}
              </GuardedButton>
            </>
          )
        }
      >
        <div
          className="flex flex-col gap-3"
          data-testid="move-copy"
          data-state={phase}
          data-copied={copied}
          data-left={left}
          data-rate={run.rate}
        >
          <div role="status" className="type-strong">
            {isHeldUp ? (
              <Status mark="warn" word={t('streaming-move:copy.heldUp', { count: troubles.length })} />
            ) : (
              <Status mark={marks[phase]} word={t(`streaming-move:phase.${phase}`)} />
            )}
          </div>
          <Bar
            label={
              left === null
                ? t('streaming-move:copy.uncounted')
                : t('streaming-move:copy.counted', { copied, total: copied + left })
            }
            used={isAllCopied ? 1 : copied}
            limit={isAllCopied ? 1 : left === null ? null : copied + left}
          />
          <StatRow
            items={[
              {
                label: t('streaming-move:copy.since', { time: formatClock(run.startedAt) }),
                value: formatCount(copied),
              },
              { label: t('streaming-move:column.left'), value: formatCount(left) },
              {
                label: t('streaming-move:copy.rate'),
                value: joinValueAndUnit(formatRateParts(isMoving(run) ? run.rate : null)),
              },
              { label: t('streaming-move:copy.timeLeft'), value: left === null ? unknownText : timeLeftOf(t, run) },
            ]}
          />
          {isMoving(run) && <p className="text-text-2">{t('streaming-move:copy.home')}</p>}
          {failure !== null && <FailureNotice title={t('streaming-move:copy.refused')} failure={failure} />}
          <ChannelNotices testId="move-trouble" notes={troubles} />
          <Expired channels={channels.filter(({ expired }) => expired > 0)} />
        </div>
      </Panel>
      {children}
      <ProgressTable channels={channels} />
    </>
  );
}

function timeLeftOf(t: Translate, { phase, timeLeft, channels }: MoveRun): string {
  if (phase === 'following' && channels.every(({ trouble }) => trouble === null))
    return t('streaming-move:progress.caughtUp');
  return phase === 'copying' && timeLeft !== null ? formatAge(timeLeft) : unknownText;
}

function Expired({ channels }: { readonly channels: readonly ChannelProgress[] }) {
  const { t } = useTranslation();
  if (channels.length === 0) return null;
  const count = sumOf(channels, ({ expired }) => expired);
  const names = channels.map(({ channel }) => channel);
  return (
    <div data-testid="move-expired" className="wrap-anywhere">
      <Notice tone="warn" title={t('streaming-move:copy.expired', { count })}>
        {t('streaming-move:copy.expiredBody', { channels: nameList(t, names, maxNamesShown) })}
      </Notice>
    </div>
  );
}
