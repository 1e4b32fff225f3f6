import { createStore, useStore } from 'zustand';
import { preferences } from '#lib/storage.ts';
import { hostKinds, type HostKind } from '#text/findings/guides/host-commands.ts';
import { useTranslation } from '#ui/translate.ts';

const key = 'conclave.host';
const prefixKey = 'conclave.serverNamePrefix';
/** Only counts: the choice itself is read from the storage, which changes with a frame's holder. */
const choices = createStore(() => 0);

/** How the servers are run, as last chosen in any {@link HostChoice}. */
export function useHostKind(): HostKind {
  return useStore(choices, () => hostKinds.find((kind) => kind === preferences.get(key)) ?? 'systemd');
}

export function useServerNamePrefix(): string {
  return useStore(choices, () => preferences.get(prefixKey) ?? '');
}

function choose(name: string, value: string): void {
  preferences.set(name, value);
  choices.setState((count) => count + 1);
}

export function HostChoice() {
  const { t } = useTranslation();
  const host = useHostKind();
  const prefix = useServerNamePrefix();
  return (
    <span className="flex flex-wrap items-center gap-2">
      {host === 'kubernetes' && (
        <input
          aria-label={t('incidents:host.prefix')}
          title={t('incidents:host.prefix')}
          placeholder={t('incidents:host.prefixName')}
          value={prefix}
          spellCheck={false}
          className="type-small h-6 w-36 rounded-control border border-line bg-panel px-1.5 text-text"
          onChange={({ target }) => choose(prefixKey, target.value)}
        />
      )}
      <select
        aria-label={t('incidents:host.label')}
        value={host}
        className="type-small h-6 rounded-control bg-panel text-text-2"
        onChange={({ target }) => choose(key, target.value)}
      >
        {hostKinds.map((kind) => (
          <option key={kind} value={kind}>
            {t(`incidents:host.${kind}`)}
          </option>
        ))}
      </select>
    </span>
  );
}
