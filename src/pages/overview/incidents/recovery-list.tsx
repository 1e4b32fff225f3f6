import type { Incident } from '../../../domain/cluster/diagnosis/incident';
import { Mark } from '../../../ui/mark';
import { useTranslation } from '../../../ui/translate';
import { formatCount } from '../../../widgets/format';
import { literal } from '../../../widgets/literal';

/** What has to be true before an incident is resolved, and how much of it is. */
export function RecoveryList({ incident, isLive }: { readonly incident: Incident; readonly isLive: boolean }) {
  const { t } = useTranslation();
  const { replicas } = incident;
  const [cause, ...others] = incident.findings;
  const server = literal(replicas?.server ?? '');
  const checks = [
    {
      label: replicas ? t('incidents:recovery.server', { server }) : t('incidents:recovery.cause'),
      done: Number(cause.phase === 'quiet'),
      of: 1,
    },
    {
      label: t('incidents:recovery.consequences'),
      done: others.filter(({ phase }) => phase === 'quiet').length,
      of: others.length,
    },
    { label: t('incidents:recovery.replicas', { server }), done: replicas?.inSync ?? 0, of: replicas?.of ?? 0 },
  ];
  return (
    <ul className="flex flex-col gap-1.5">
      {checks
        .filter(({ of }) => of > 0)
        .map(({ label, done, of }) => {
          const state = !isLive && incident.phase !== 'resolved' ? 'unknown' : done === of ? 'done' : 'open';
          return (
            <li key={label} data-testid="recovery-check" data-state={state} className="flex items-center gap-2">
              <Mark tone={state === 'done' ? 'ok' : 'unknown'} />
              <span className="min-w-0 flex-1">{label}</span>
              <span className="type-small text-text-2">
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
