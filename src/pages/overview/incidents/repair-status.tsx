import { useEffect, useEffectEvent, useState } from 'react';
import type { Command } from '../../../domain/actions/commands/command';
import { subjectOf } from '../../../domain/actions/commands/subject';
import { deepEqual } from '../../../domain/base/equality';
import { localMs } from '../../../domain/base/time';
import type { Finding } from '../../../domain/cluster/diagnosis/finding';
import { repairEffect, type Repair, type RepairEffect } from '../../../domain/cluster/diagnosis/repair-effect';
import { watchOwnActions, type ActionWatcher } from '../../../state/own-actions';
import { useIncidents } from '../../../state/use-incidents';
import { useCluster } from '../../../state/use-rows';
import { formatClock } from '../../../ui/locale';
import { Mark } from '../../../ui/mark';
import type { Tone } from '../../../ui/tone';
import { useTranslation } from '../../../ui/translate';
import { currentTime } from '../../../ui/use-now';
import { describeFinding } from '../../../widgets/findings/finding-text';
import { guides } from '../../../widgets/findings/guides/guides';

const tones: Readonly<Record<RepairEffect | 'unknown', Tone>> = {
  waiting: 'busy',
  helped: 'ok',
  helpedSome: 'warn',
  didNotHelp: 'crit',
  unknown: 'unknown',
};

/** Says whether the latest repair has helped, of those that the guides of these findings offer. */
export function RepairStatus({ findings }: { readonly findings: readonly Finding[] }) {
  const { t } = useTranslation();
  const isLive = useCluster()?.link === 'live';
  const listed = useIncidents().rows.flatMap((incident) => incident.findings);
  const [repair, setRepair] = useState<Repair | null>(null);
  const onAction = useEffectEvent<ActionWatcher>((command, ending) => {
    const finding = findings.find((one) => one.phase === 'open' && offers(one, command));
    if (finding === undefined) return;
    setRepair(null);
    void ending.then((result) => {
      // The action panel says why anything else was not carried out.
      if (result.ok && (result.value.kind === 'verified' || result.value.kind === 'notVerified'))
        setRepair({ finding, endedAt: localMs(currentTime()) });
    });
  });
  useEffect(() => watchOwnActions((...action) => onAction(...action)), []);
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

/** The action panel may have changed the command's options, such as the new leader. */
function offers(finding: Finding, command: Command): boolean {
  return (guides[finding.code]?.(finding) ?? [])
    .flat()
    .some(
      (aid) =>
        aid?.kind === 'repair' &&
        aid.command.kind === command.kind &&
        deepEqual(subjectOf(aid.command), subjectOf(command)),
    );
}
