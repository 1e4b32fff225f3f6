import type { RestartRow, RestartState } from '../../domain/actions/checklists/checklist';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import type { Tone } from '../../ui/tone';
import { useTranslation } from '../../ui/translate';
import { unknownText } from '../../widgets/format';
import { Name } from '../../widgets/name';
import { Status } from '../../widgets/status';

const tones: Readonly<Record<RestartState, Tone>> = {
  restarted: 'ok',
  current: 'busy',
  down: 'warn',
  waiting: 'unknown',
};

/** The servers of a rolling restart. */
export function RestartOrder({ order }: { readonly order: readonly RestartRow[] }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  return (
    <ol aria-label={t('checks:restart.servers')} className="grid grid-cols-[repeat(auto-fit,minmax(9rem,1fr))] gap-2">
      {order.map(({ server, version, state }) => (
        <li
          key={server}
          data-testid="restart-row"
          data-server={server}
          data-state={state}
          aria-current={state === 'current' || state === 'down' ? 'true' : undefined}
          className="rounded-panel border border-line bg-panel px-3 py-2 aria-[current]:border-accent"
        >
          <div className="flex items-baseline justify-between gap-2">
            <a href={paths.server(key, server)} className="min-w-6 truncate py-0.5 hover:underline">
              <Name text={server} className="type-strong" />
            </a>
            <Name text={version ?? unknownText} className="type-mono truncate text-text-3" />
          </div>
          <Status mark={tones[state]} word={t(`checks:restart.state.${state}`)} />
        </li>
      ))}
    </ol>
  );
}
