import { clsx } from 'clsx';
import type { ServerName } from '#domain/base/ids.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { literal } from '#text/literal.ts';
import { Mark } from '#ui/mark.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { HostStep } from './host-step.tsx';
import { StepControls } from './step-controls.tsx';
import type { MaintenanceState } from './use-maintenance.ts';
import { verdictOf } from './verdict.ts';

/** The page's one verdict, in large letters, with what to do next. */
export function CurrentStep({ state, name }: { readonly state: MaintenanceState; readonly name: ServerName | null }) {
  const { t } = useTranslation();
  const { kind, tone, sentences } = verdictOf(t, state, { server: name, now: useNow() });
  const server = literal(name ?? '');
  const task = kind === 'safe' ? 'drain' : kind === 'down' && state.current?.id === 'start' ? 'start' : null;
  const clients = state.server?.load?.connections;
  // It locks no step, because older servers load a renewed operator JWT only by that very restart.
  const risk = state.decision?.startRisk;
  const warning = risk && state.choices.mode !== 'remove' ? describeFinding(t, risk) : null;
  const heading = kind === 'safe' && warning !== null ? 'renew' : kind;
  const headingTone = heading === 'renew' ? 'warn' : tone;
  const title = t(`maintenance:verdict.${heading}`, { server });
  const inDialog = (
    <div data-testid="evacuation-verdict" data-state={heading}>
      <Notice tone={headingTone} title={title}>
        {sentences.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </Notice>
    </div>
  );
  return (
    <section
      data-testid="maintenance-verdict"
      data-state={heading}
      data-server={name}
      className="flex flex-1 flex-col rounded-panel border border-line bg-panel"
    >
      <div className="flex flex-1 flex-col justify-center gap-3 p-4 @3xl:min-h-80 @3xl:p-10">
        <h2
          aria-live="polite"
          className={clsx(
            'type-verdict flex items-center gap-3 wrap-anywhere',
            heading === 'safe' && '@3xl:text-[3.5rem] @3xl:leading-16',
          )}
        >
          <Mark tone={headingTone} size={heading === 'safe' ? 40 : 24} />
          {title}
        </h2>
        {warning !== null && (
          <Notice tone="warn" title={<span className="wrap-anywhere">{warning.title}</span>}>
            <p>{warning.risk}</p>
            <p>{warning.avoid}</p>
          </Notice>
        )}
        {sentences.map((sentence) => (
          <p
            key={sentence}
            className={clsx('max-w-prose wrap-anywhere text-text-2', heading === 'safe' && 'type-lead')}
          >
            {sentence}
          </p>
        ))}
        {task !== null && name !== null && <HostStep task={task} server={name} mode={state.choices.mode} />}
        <StepControls state={state} verdict={inDialog} />
      </div>
      {kind === 'safe' && (
        <p className="flex flex-wrap items-center gap-2 border-t border-line px-3 py-2.5">
          <Mark tone="busy" />
          <span className="flex-1">{t('maintenance:stop.waiting', { server })}</span>
          {clients !== undefined && (
            <span className="text-text-2">{t('maintenance:stop.clients', { count: clients, server })}</span>
          )}
        </p>
      )}
    </section>
  );
}
