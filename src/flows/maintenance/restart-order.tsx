import type { RestartState } from '#domain/actions/maintenance/checklist.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { CheckField } from '#ui/choice-field.tsx';
import type { Tone } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import type { MaintenanceState } from './use-maintenance.ts';

const tones: Readonly<Record<RestartState, Tone>> = {
  restarted: 'ok',
  current: 'busy',
  down: 'warn',
  waiting: 'unknown',
  skipped: 'unknown',
};

/** The servers of a rolling restart. They can be chosen until it has begun. */
export function RestartOrder({ state: { order, choices, skip } }: { readonly state: MaintenanceState }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const all = order.map(({ server }) => server);
  const skipped = all.filter((server) => choices.skipped.includes(server));
  const isOpen = choices.since === null;
  const choose = (server: ServerName, isChosen: boolean) =>
    skip(isChosen ? skipped.filter((other) => other !== server) : [...skipped, server]);
  return (
    <div className="flex flex-col gap-2">
      {isOpen && (
        <CheckField
          label={t('maintenance:restart.all')}
          checked={skipped.length === 0}
          onChecked={(isChosen) => skip(isChosen ? [] : all)}
        />
      )}
      <ol
        aria-label={t('maintenance:restart.servers')}
        className="grid grid-cols-[repeat(auto-fit,minmax(9rem,1fr))] gap-2"
      >
        {order.map(({ server, version, state }) => (
          <li
            key={server}
            data-testid="restart-row"
            data-server={server}
            data-state={state}
            aria-current={state === 'current' || state === 'down' ? 'true' : undefined}
            className="rounded-panel border border-line bg-panel px-3 py-2 aria-[current]:border-accent"
          >
            <div className="flex items-center gap-2">
              {isOpen && (
                <label className="-m-1.5 flex shrink-0 p-1.5">
                  <input
                    type="checkbox"
                    className="accent-accent"
                    aria-label={t('maintenance:restart.choose', { server: literal(server) })}
                    checked={!skipped.includes(server)}
                    onChange={({ target }) => choose(server, target.checked)}
                  />
                </label>
              )}
              <a href={paths.server(key, server)} className="flex min-w-6 py-0.5 hover:underline">
                <Name text={server} among="server" className="type-strong" />
              </a>
              <Name
                text={version ?? unknownText}
                className="type-mono ml-auto max-w-1/3 shrink-0 truncate text-text-3"
              />
            </div>
            <Status mark={tones[state]} word={t(`maintenance:restart.state.${state}`)} />
          </li>
        ))}
      </ol>
    </div>
  );
}
