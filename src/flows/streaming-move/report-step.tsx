import type { MovePlan, MoveReport } from '#domain/streaming/move/move.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { StatRow } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { nameList } from '#text/name-list.ts';
import { sumOf } from './columns.tsx';
import { maxNamesShown } from './move-notices.tsx';
import { isProven, reportJson, reportMarkdown } from './report-files.ts';
import { MovedChannels, MovedDurables } from './report-tables.tsx';

interface ReportStepProps {
  readonly report: MoveReport;
  /** Shows what has happened in NATS Streaming since. `null`: that is unknown. */
  readonly plan: MovePlan | null;
  readonly system: string;
  readonly onReplan: () => void;
}

const nextSteps = ['subscribers', 'publishers', 'keep', 'off'] as const;

/** What was moved and how it was proven, to read and to keep. */
export function ReportStep({ report, plan, system, onReplan }: ReportStepProps) {
  const { t } = useTranslation();
  const account = literal(useAccountNames()(report.account));
  const { channels, gone = [] } = report;
  const late = new Map(
    plan?.channels.flatMap(({ channel, progress }) =>
      progress.kind === 'switched' && progress.late !== null ? [[channel, progress.late]] : [],
    ),
  );
  const lateIn = [...late].filter(([, count]) => count > 0);
  const isCounted = plan?.channels.every(({ progress }) => progress.kind !== 'switched' || progress.late !== null);
  const added = plan?.channels.filter(({ isSkipped, progress }) => !isSkipped && progress.kind !== 'switched') ?? [];
  const differing = channels.filter((one) => !isProven(one));
  const unlimited = channels.filter(({ isByteLimitDropped }) => isByteLimitDropped === true);
  const list = (names: readonly string[]) => ({ channels: nameList(t, names, maxNamesShown) });
  const save = (format: 'json' | 'md') => {
    const saved = { report, system, late, exportedAt: new Date(currentTime()).toISOString() };
    const text = format === 'json' ? reportJson(saved) : reportMarkdown(t, saved);
    const type = format === 'json' ? 'application/json' : 'text/markdown;charset=utf-8';
    saveFile(new Blob([text], { type }), `move-report-${system}.${format}`);
  };
  return (
    <>
      <Panel
        title={t('streaming-move:step.report')}
        right={<Button onClick={onReplan}>{t('streaming-move:replan')}</Button>}
      >
        <div className="flex flex-col gap-3 wrap-anywhere" data-testid="move-report">
          {differing.length === 0 ? (
            <Notice tone="ok" title={t('streaming-move:report.done', { count: channels.length, account })}>
              {t('streaming-move:report.proven')}
            </Notice>
          ) : (
            <Notice
              tone="crit"
              title={t('streaming-move:report.unproven', list(differing.map(({ channel }) => channel)))}
            >
              {t('streaming-move:trouble.differs')}
            </Notice>
          )}
          {lateIn.length > 0 && (
            <div data-testid="move-late">
              <Notice
                tone="crit"
                announce
                title={t('streaming-move:report.late', { count: sumOf(lateIn, ([, count]) => count) })}
              >
                {t('streaming-move:report.lateBody', list(lateIn.map(([channel]) => channel)))}
              </Notice>
            </div>
          )}
          {added.length > 0 && (
            <Notice tone="warn" title={t('streaming-move:report.added', { count: added.length })}>
              {t('streaming-move:report.addedBody', list(added.map(({ channel }) => channel)))}
            </Notice>
          )}
          {unlimited.length > 0 && (
            <Notice tone="warn" title={t('streaming-move:report.unlimited', { count: unlimited.length })}>
              {t('streaming-move:report.unlimitedBody', list(unlimited.map(({ channel }) => channel)))}
            </Notice>
          )}
          <StatRow
            items={[
              { label: t('streaming-move:channels'), value: formatCount(channels.length) },
              {
                label: t('streaming-move:column.messages'),
                value: formatCount(sumOf(channels, ({ messages }) => messages)),
              },
              {
                label: t('streaming-move:durables'),
                value: formatCount(sumOf(channels, ({ consumers }) => consumers.length)),
              },
              {
                label: t('streaming-move:file.late'),
                value: formatCount(isCounted === true ? sumOf(lateIn, ([, count]) => count) : null),
              },
            ]}
          />
          {report.skipped.length > 0 && (
            <p className="text-warn-ink">{t('streaming-move:report.skippedBody', list(report.skipped))}</p>
          )}
          {gone.length > 0 && <p className="text-warn-ink">{t('streaming-move:report.gone', list(gone))}</p>}
          <div className="flex flex-wrap gap-2">
            <Button look="primary" onClick={() => save('md')}>
              {t('streaming-move:report.saveMarkdown')}
            </Button>
            <Button onClick={() => save('json')}>{t('streaming-move:report.saveJson')}</Button>
          </div>
        </div>
      </Panel>
      <Panel title={t('streaming-move:next.title')}>
        <ol className="flex max-w-[60rem] list-decimal flex-col gap-1.5 pl-5 text-text-2">
          {nextSteps.map((step) => (
            <li key={step}>{t(`streaming-move:next.${step}`)}</li>
          ))}
        </ol>
      </Panel>
      <MovedChannels report={report} />
      <MovedDurables report={report} />
    </>
  );
}
