import type { TransferReport } from '#domain/buckets/buckets.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { failureOf, type JobView } from '#state/actions/follow-job.ts';
import { useJob } from '#state/actions/use-job.ts';
import { formatBytes } from '#text/format.ts';
import { fullName } from '#text/name-label.ts';
import { Bar } from '#ui/bar.tsx';
import { Button } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { useSaveOnce } from '#flows/account/use-save-once.ts';

/** Shows an object store's running uploads and downloads and the outcome of the last ones. */
export function Transfers({ stream }: { readonly stream: StreamKey }) {
  return (
    <>
      <Transfer kind="upload" stream={stream} />
      <Transfer kind="download" stream={stream} />
    </>
  );
}

interface TransferProps {
  readonly kind: 'upload' | 'download';
  readonly stream: StreamKey;
}

function Transfer({ kind, stream }: TransferProps) {
  const { t } = useTranslation();
  const { view, clear, stop } = useJob(kind, stream);
  const report = view.state === 'running' || view.state === 'ended' || view.state === 'lost' ? view.report : null;
  const content = report?.content ?? null;
  const name = report?.name ?? '';
  const saved = useSaveOnce(content, name);
  if (view.state === 'idle') return null;
  const isOver = view.state === 'ended' || view.state === 'lost';
  const failure = failureOf(view);
  const state = view.state === 'ended' ? view.end.kind : view.state;
  const isExpired = saved.isExpired && state === 'done';
  const left = report?.left;
  const size = formatBytes(report?.size ?? 0);
  const values = { name: fullName(name), bytes: formatBytes(report?.bytes ?? 0) };
  const progress = t('buckets:objects.progress', { bytes: values.bytes, size });
  return (
    <div
      data-testid={`${kind}-state`}
      data-state={state}
      className="flex flex-col gap-2 rounded-panel border border-line bg-panel p-3"
    >
      <div className="flex items-start gap-2">
        <Mark tone={state === 'done' && !isExpired ? 'ok' : isOver ? 'warn' : 'busy'} className="mt-1" />
        <span role="status" className="min-w-0 flex-1 wrap-anywhere">
          {t(`buckets:objects.transfer.${isExpired ? 'expired' : transferStateKey(kind, view)}`, values)}
        </span>
        {isOver ? (
          <Button size="small" onClick={clear}>
            {t('buckets:close')}
          </Button>
        ) : (
          left === undefined && (
            <Button size="small" onClick={stop}>
              {t('client:stop')}
            </Button>
          )
        )}
      </div>
      {!isOver && left === undefined && report !== null && (
        <>
          <Bar label={progress} used={report.bytes} limit={report.size} />
          <p className="type-small text-text-3">{progress}</p>
        </>
      )}
      {failure !== null && (
        <p className="text-warn-ink">
          {report?.fault === undefined ? describeQueryFailure(t, failure) : t(`backup:fault.${report.fault}`)}
        </p>
      )}
      {view.state === 'lost' && view.failure === null && <p className="text-warn-ink">{t('client:jobLost')}</p>}
      {left !== undefined && state !== 'done' && (
        <p data-left={left} className="text-text-2">
          {t(`buckets:objects.left.${left}`, values)}
        </p>
      )}
    </div>
  );
}

/**
 * Returns the message key for a transfer's state. If contact with an upload is lost, only the object list shows what
 * was stored.
 */
function transferStateKey(kind: TransferReport['kind'], view: Exclude<JobView<TransferReport>, { state: 'idle' }>) {
  const isUpload = kind === 'upload';
  if (view.state === 'starting') return 'starting';
  if (view.state === 'running') return view.report.left ? 'clearing' : isUpload ? 'uploading' : 'downloading';
  if (view.state === 'lost') {
    if (view.report === null) return 'notBegun';
    return isUpload ? 'uploadUnknown' : 'downloadFailed';
  }
  switch (view.end.kind) {
    case 'done':
      return isUpload ? 'uploaded' : 'downloaded';
    case 'stopped':
      return 'stopped';
    case 'failed':
      if (!isUpload) return 'downloadFailed';
      return view.report.left === 'unknown' ? 'uploadUnknown' : 'uploadFailed';
  }
}
