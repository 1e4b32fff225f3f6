import { serverName } from '#domain/base/ids.ts';
import { paths } from '#text/paths.ts';
import { Chip } from '#ui/chip.tsx';
import { useTranslation } from '#ui/translate.ts';
import { CommandButton, PageLink, type DemoListProps } from './parts.tsx';

const byState = {
  running: { tone: 'ok', actions: ['kill'] },
  frozen: { tone: 'warn', actions: ['thaw'] },
  stopped: { tone: 'crit', actions: ['start', 'remove'] },
} as const;

/** The demo's processes, for losing a server and replacing it. */
export function ServerList({ control, state: { servers, newServer } }: DemoListProps) {
  const { t } = useTranslation();
  return (
    <>
      <p className="text-text-2">{t('demo:servers.lead')}</p>
      <ol className="flex list-decimal flex-col gap-1 pl-5 text-text-2">
        {(['kill', 'add', 'replace', 'remove'] as const).map((step) => (
          <li key={step}>{t(`demo:servers.step.${step}`)}</li>
        ))}
      </ol>
      <ul className="divide-y divide-line border-y border-line">
        {servers.map(({ name: server, state }) => (
          <li key={server} className="flex flex-wrap items-center gap-x-3 gap-y-2 py-2">
            <span className="type-mono wrap-anywhere">{server}</span>
            <Chip tone={byState[state].tone}>{t(`demo:servers.state.${state}`)}</Chip>
            {state === 'stopped' && (
              <PageLink
                to={(cluster) => paths.replace(cluster, serverName(server))}
                label={t('demo:servers.replace', { server })}
              />
            )}
            <div className="ml-auto flex flex-wrap gap-2">
              {byState[state].actions.map((action, place) => (
                <CommandButton
                  key={place}
                  control={control}
                  command={{ action, server }}
                  label={t(`demo:server.${action}`, { server })}
                />
              ))}
            </div>
          </li>
        ))}
      </ul>
      <div>
        {newServer === null ? (
          <p className="text-text-2">{t('demo:servers.enough')}</p>
        ) : (
          <CommandButton
            control={control}
            command={{ action: 'add', server: newServer }}
            label={t('demo:server.add', { server: newServer })}
          />
        )}
      </div>
    </>
  );
}
