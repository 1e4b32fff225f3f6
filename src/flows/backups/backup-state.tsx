import type { BackupReport } from '#domain/backups/backup.ts';
import { unpackCommand } from '#domain/backups/commands.ts';
import { approximate } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { failureOf } from '#state/actions/follow-job.ts';
import type { JobControl } from '#state/actions/use-job.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { Bar } from '#ui/bar.tsx';
import { Button } from '#ui/button.tsx';
import { CodeBlock } from '#ui/code-block.tsx';
import { Mark } from '#ui/mark.tsx';
import { Notice } from '#ui/notice.tsx';
import { savedName } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { describeBackupFault, describeQueryFailure } from '#flows/account/failure-text.ts';
import { useSaveOnce, type SavedOnce } from '#flows/account/use-save-once.ts';

interface BackupStateProps {
  readonly stream: StreamKey;
  readonly job: JobControl<'backup'>;
  readonly isChecked: boolean;
}

/** Shows a backup's progress and outcome. */
export function BackupState({ stream, job, isChecked }: BackupStateProps) {
  const { t } = useTranslation();
  const { view } = job;
  const failure = failureOf(view);
  const report = view.state === 'idle' || view.state === 'starting' ? null : view.report;
  const content = report?.content ?? null;
  const name = report?.name ?? '';
  const saved = useSaveOnce(content, name);
  const end = view.state === 'ended' ? view.end.kind : view.state;
  if (view.state === 'idle') return null;
  return (
    <div data-testid="backup-state" data-state={end} className="flex flex-col gap-3">
      {(view.state === 'starting' || view.state === 'running') && (
        <Running report={report} isChecked={isChecked} onStop={job.stop} />
      )}
      {end === 'done' && report !== null && content !== null && (
        <Done stream={stream} report={report} size={content.size} saved={saved} />
      )}
      {end === 'stopped' && <Notice tone="warn" title={t('backup:stopped')} announce />}
      {(end === 'failed' || end === 'lost') && (
        <Notice tone="crit" title={t('backup:failed')} announce>
          {end === 'failed' && report?.fault != null
            ? describeBackupFault(t, report.fault)
            : failure === null
              ? t('client:jobLost')
              : describeQueryFailure(t, failure)}
        </Notice>
      )}
    </div>
  );
}

interface RunningProps {
  readonly report: BackupReport | null;
  readonly isChecked: boolean;
  readonly onStop: () => void;
}

function Running({ report, isChecked, onStop }: RunningProps) {
  const { t } = useTranslation();
  const stage = report?.stage === 'receiving' ? 'receiving' : isChecked ? 'checking' : 'asking';
  const size = report?.holding?.bytes ?? 0;
  const progressText = t('backup:progress', {
    read: formatBytes(report?.unpacked ?? 0),
    size: formatBytes(size),
    bytes: formatBytes(report?.bytes ?? 0),
  });
  return (
    <div className="flex flex-col gap-2 rounded-panel border border-line p-3">
      <div className="flex items-center gap-2">
        <Mark tone="busy" />
        <span role="status" className="min-w-0">
          {t(`backup:stage.${stage}`)}
        </span>
        <Button size="small" className="ml-auto" onClick={onStop}>
          {t('client:stop')}
        </Button>
      </div>
      {stage === 'receiving' && (
        <>
          <Bar label={progressText} used={report?.unpacked ?? 0} limit={approximate(size)} />
          <p className="type-small text-text-3">{progressText}</p>
        </>
      )}
    </div>
  );
}

interface DoneProps {
  readonly stream: StreamKey;
  readonly report: BackupReport;
  readonly size: number;
  readonly saved: SavedOnce;
}

function Done({ stream, report, size, saved }: DoneProps) {
  const { t } = useTranslation();
  const inContext = useInContext();
  const { account, domain } = streamPlace(stream);
  const { contents } = report;
  const name = savedName(report.name);
  if (saved.isExpired) return <Notice tone="warn" title={t('backup:expired')} announce />;
  return (
    <>
      <Notice
        tone="ok"
        title={t('backup:done')}
        announce
        actions={
          <Button size="small" onClick={saved.saveAgain}>
            {t('backup:saveAgain')}
          </Button>
        }
      >
        <p className="type-mono wrap-anywhere">
          {t('client:file.chosen', { name: literal(name), size: formatBytes(size) })}
        </p>
        <p>
          {joinFacts([
            contents?.messages == null
              ? t('backup:streamFiles')
              : t('messages:count', { count: contents.messages.count }),
            contents === null ? '' : t('backup:consumerCount', { count: contents.consumers }),
          ])}
        </p>
        <p>{t('backup:saved')}</p>
      </Notice>
      <div className="flex flex-col gap-1.5">
        <h3 className="type-label text-text-3">{t('backup:restoreTitle')}</h3>
        <p className="type-small text-text-3">{t('backup:restoreHint')}</p>
        <CodeBlock
          text={unpackCommand(name, domain, (command) => inContext(command, account))}
          label={t('backup:restoreTitle')}
          copy={t('ui:copy')}
          copied={t('ui:copied')}
        />
        <p className="type-small text-text-3">{t('backup:toolOlder')}</p>
      </div>
    </>
  );
}
