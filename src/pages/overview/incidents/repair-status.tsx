import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { repairEffect, type RepairEffect } from '#domain/cluster/diagnosis/repair-effect.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { formatClock } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import type { Tone } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { useRepair } from './use-repair.ts';

const tones: Readonly<Record<RepairEffect | 'unknown', Tone>> = {
  waiting: 'busy',
  helped: 'ok',
  helpedSome: 'warn',
  didNotHelp: 'crit',
  unknown: 'unknown',
};

/** Says whether the latest repair has helped, of those that the incident's guides offer. */
export function RepairStatus({ incident }: { readonly incident: Incident }) {
  const { t } = useTranslation();
  const isLive = useCluster()?.link === 'live';
  const listed = useIncidents().rows.flatMap(({ findings }) => findings);
  const repair = useRepair(useClusterKey(), incident);
  const effect = repair && (isLive ? repairEffect(repair, listed) : 'unknown');
  return (
    <div role="status" className="empty:hidden">
      {repair && effect && (
        <p data-testid="repair-effect" data-state={effect} className="flex gap-2 border-b border-line px-5 py-3">
          <Mark tone={tones[effect]} className="mt-1" />
          <span className="min-w-0 wrap-anywhere">
            {t(`incidents:repaired.${effect}`, {
              time: formatClock(repair.endedAt),
              title: describeFinding(t, repair.finding).title,
            })}
          </span>
        </p>
      )}
    </div>
  );
}
