import { Bell, BellOff } from 'lucide-react';
import type { ReactNode } from 'react';
import type { MutedServer } from '#domain/cluster/diagnosis/incident.ts';
import { literal } from '#text/literal.ts';
import { formatClock, formatMoment } from '#text/locale.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface ServerMuteProps {
  readonly mute: MutedServer;
  /** The control that cancels it, for those who may. */
  readonly children: ReactNode;
}

/** Says at the top of a page that a server is muted for maintenance. */
export function ServerMuteNotice({ mute: { server, until, isLifted }, children }: ServerMuteProps) {
  const { t } = useTranslation();
  const values = { server: literal(server), time: formatMoment(until) };
  return (
    <div data-testid="server-mute" className="wrap-anywhere">
      <Notice tone="warn" title={t('maintenance:mute.title', values)} actions={children}>
        {t(isLifted ? 'maintenance:mute.lifted' : 'maintenance:mute.on', values)}
      </Notice>
    </div>
  );
}

/** The same in a table's cell. */
export function ServerMuteCell({ mute: { until, isLifted }, children }: ServerMuteProps) {
  const { t } = useTranslation();
  const Icon = isLifted ? Bell : BellOff;
  const text = isLifted ? t('maintenance:mute.liftedShort') : t('maintenance:mute.until', { time: formatClock(until) });
  return (
    <span data-testid="server-mute" className="inline-flex max-w-full items-center gap-2 align-middle text-warn-ink">
      <Icon size={14} aria-hidden className="shrink-0" />
      <span className="truncate" title={text}>
        {text}
      </span>
      {children}
    </span>
  );
}
