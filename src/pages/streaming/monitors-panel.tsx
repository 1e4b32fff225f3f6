import type { MonitorStatus } from '#domain/streaming/system/system.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';

interface MonitorsPanelProps {
  readonly monitors: readonly MonitorStatus[];
  readonly isStale: boolean;
}

/** Each monitoring port, and why it fails. */
export function MonitorsPanel({ monitors, isStale }: MonitorsPanelProps) {
  const { t } = useTranslation();
  return (
    <Panel title={t('streaming:monitor.title')} padding="none">
      {monitors.length === 0 ? (
        <EmptyState title={t('streaming:monitor.none')}>{t('streaming:monitor.add')}</EmptyState>
      ) : (
        <ul className="divide-y divide-line">
          {monitors.map(({ url, failure, respondedAt }) => {
            const state = failure ?? (respondedAt === null || isStale ? 'unknown' : 'responding');
            const mark = state === 'responding' ? 'ok' : state === 'unknown' ? state : 'warn';
            // A port that has responded before does not lack a CORS header.
            const why = failure === 'unreachable' && respondedAt !== null ? 'closed' : failure;
            return (
              <li
                key={url}
                data-testid="streaming-monitor"
                data-state={state}
                className="flex flex-wrap items-center gap-x-4 gap-y-0.5 px-3 py-1.5"
              >
                <Name text={url} className="type-mono wrap-anywhere" />
                <Status mark={mark} word={t(`streaming:monitor.state.${state}`)} />
                {respondedAt !== null && (
                  <span className="type-small ml-auto text-text-3">
                    <Age at={respondedAt} ago />
                  </span>
                )}
                {why !== null && <p className="basis-full text-text-2">{t(`streaming:monitor.why.${why}`)}</p>}
              </li>
            );
          })}
        </ul>
      )}
    </Panel>
  );
}
