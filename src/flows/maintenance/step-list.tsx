import { clsx } from 'clsx';
import { Bell, BellOff, Check, Minus } from 'lucide-react';
import type { ServerName } from '#domain/base/ids.ts';
import { literal } from '#text/literal.ts';
import { formatMoment } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { describeStepCount } from './step-count.ts';
import type { MaintenanceState } from './use-maintenance.ts';

interface StepListProps {
  readonly state: MaintenanceState;
  readonly name: ServerName | null;
}

/** The steps in order, and whether the server's incidents are muted. */
export function StepList({ state: maintenance, name }: StepListProps) {
  const { t } = useTranslation();
  const { current, mute } = maintenance;
  const steps = maintenance.steps.map((step) => ({ ...step, count: describeStepCount(t, step, maintenance) }));
  const server = literal(name ?? '');
  return (
    <section
      aria-label={t('maintenance:steps')}
      className="flex min-w-0 flex-col border-line @max-3xl:border-t @3xl:col-start-1 @3xl:border-r @3xl:row-start-1"
    >
      <ol className="py-3 @3xl:pr-5">
        {steps.map(({ id, state, count }, index) => (
          <li
            key={id}
            data-testid="check-step"
            data-step={id}
            data-state={state}
            aria-current={id === current?.id ? 'step' : undefined}
            className="flex gap-3"
          >
            <span aria-hidden className="flex flex-col items-center">
              <span
                className={clsx(
                  'type-mono flex size-6 items-center justify-center rounded-full border',
                  state === 'done' && 'border-ok bg-ok-tint text-ok-ink',
                  id === current?.id && 'border-accent bg-accent text-on-accent forced-colors:border-4',
                  state !== 'done' && id !== current?.id && 'border-line-strong text-text-2',
                )}
              >
                {state === 'done' ? <Check size={14} /> : state === 'skipped' ? <Minus size={14} /> : index + 1}
              </span>
              {index < steps.length - 1 && <span className="my-1 flex-1 border-l border-line-strong" />}
            </span>
            <div className={clsx('min-w-0 wrap-anywhere', index < steps.length - 1 && 'pb-3 @3xl:pb-5')}>
              <p className={state === 'locked' || state === 'skipped' ? 'text-text-2' : 'type-strong'}>
                {t(`maintenance:step.${id}`, { server })}
              </p>
              <p className={state === 'locked' || (state === 'done' && count !== null) ? 'sr-only' : 'text-text-2'}>
                {t(`maintenance:state.${state}`)}
              </p>
              {count !== null && <p className="text-text-2">{count}</p>}
            </div>
          </li>
        ))}
      </ol>
      {mute !== null && name !== null && <MuteNote name={name} {...mute} />}
    </section>
  );
}

function MuteNote({ name, until, kind }: { readonly name: ServerName } & NonNullable<MaintenanceState['mute']>) {
  const { t } = useTranslation();
  const Icon = kind === 'on' ? BellOff : Bell;
  return (
    <p data-testid="maintenance-mute" data-state={kind} className="flex gap-2.5 border-t border-line py-3 @3xl:pr-5">
      <Icon size={14} aria-hidden className="mt-0.5 shrink-0 text-text-2" />
      <span className={clsx('min-w-0 wrap-anywhere', kind === 'on' ? 'text-text-2' : 'text-warn-ink')}>
        {t(`maintenance:mute.${kind}`, { server: literal(name), time: formatMoment(until) })}
      </span>
    </p>
  );
}
