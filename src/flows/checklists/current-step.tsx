import { clsx } from 'clsx';
import type { ServerName } from '../../domain/base/ids';
import { CodeBlock } from '../../ui/code-block';
import { Mark } from '../../ui/mark';
import { useTranslation } from '../../ui/translate';
import { useNow } from '../../ui/use-now';
import { literal } from '../../widgets/literal';
import { StepControls } from './step-controls';
import type { MaintenanceState } from './use-maintenance';
import { verdictOf } from './verdict';

/** The page's one verdict, in large letters, with what to do next. */
export function CurrentStep({ state, name }: { readonly state: MaintenanceState; readonly name: ServerName | null }) {
  const { t } = useTranslation();
  const { kind, tone, sentences } = verdictOf(t, state, { server: name, now: useNow() });
  const server = literal(name ?? '');
  const clients = state.server?.load?.connections;
  return (
    <section
      data-testid="maintenance-verdict"
      data-state={kind}
      data-server={name}
      className="flex flex-1 flex-col rounded-panel border border-line bg-panel"
    >
      <div className="flex flex-1 flex-col justify-center gap-3 p-4 @3xl:min-h-80 @3xl:p-10">
        <h2
          aria-live="polite"
          className={clsx(
            'type-verdict flex items-center gap-3 wrap-anywhere',
            kind === 'safe' && '@3xl:text-[3.5rem] @3xl:leading-16',
          )}
        >
          <Mark tone={tone} size={kind === 'safe' ? 40 : 24} />
          {t(`checks:verdict.${kind}`, { server })}
        </h2>
        {sentences.map((sentence) => (
          <p key={sentence} className={clsx('max-w-prose wrap-anywhere text-text-2', kind === 'safe' && 'type-lead')}>
            {sentence}
          </p>
        ))}
        {kind === 'safe' && (
          <div className="mt-3 flex max-w-2xl flex-col gap-2 text-text-2">
            <p>{t('checks:stop.run', { server })}</p>
            <CodeBlock
              text="nats-server --signal ldm"
              label={t('checks:stop.command', { server })}
              copy={t('ui:copy')}
              copied={t('ui:copied')}
            />
            <p>{t(state.choices.mode === 'restart' ? 'checks:stop.drains' : 'checks:stop.staysDown', { server })}</p>
          </div>
        )}
        <StepControls state={state} />
      </div>
      {kind === 'safe' && (
        <p className="flex flex-wrap items-center gap-2 border-t border-line px-3 py-2.5">
          <Mark tone="busy" />
          <span className="flex-1">{t('checks:stop.waiting', { server })}</span>
          {clients !== undefined && (
            <span className="text-text-2">{t('checks:stop.clients', { count: clients, server })}</span>
          )}
        </p>
      )}
    </section>
  );
}
