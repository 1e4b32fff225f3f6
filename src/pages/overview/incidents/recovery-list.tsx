import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { formatCount } from '#text/format.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { recoveryChecks } from '#widgets/findings/recovery-checks.ts';

/** What has to be true before an incident is resolved, and how much of it is. */
export function RecoveryList({ incident, isLive }: { readonly incident: Incident; readonly isLive: boolean }) {
  const { t } = useTranslation();
  return (
    <ul className="flex flex-col gap-1.5">
      {recoveryChecks(t, incident).map(({ label, done, of }) => {
        const state = !isLive && incident.phase !== 'resolved' ? 'unknown' : done === of ? 'done' : 'open';
        return (
          <li key={label} data-testid="recovery-check" data-state={state} className="flex items-center gap-2">
            <Mark tone={state === 'done' ? 'ok' : 'unknown'} />
            <span className="min-w-0 flex-1">{label}</span>
            <span className="type-small shrink-0 text-text-2">
              {of > 1 && state !== 'unknown'
                ? `${formatCount(done)}/${formatCount(of)}`
                : t(`incidents:recovery.${state}`)}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
