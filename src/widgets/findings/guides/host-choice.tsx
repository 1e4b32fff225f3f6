import { useSyncExternalStore } from 'react';
import { preferences } from '../../../lib/storage';
import { hostKinds, type HostKind } from '../../../text/findings/guides/host-commands';
import { useTranslation } from '../../../ui/translate';

const key = 'conclave.host';
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** How the servers are run, as last chosen in any {@link HostChoice}. */
export function useHostKind(): HostKind {
  return useSyncExternalStore(subscribe, () => hostKinds.find((kind) => kind === preferences.get(key)) ?? 'systemd');
}

export function HostChoice() {
  const { t } = useTranslation();
  return (
    <select
      aria-label={t('incidents:host.label')}
      value={useHostKind()}
      className="type-small h-6 rounded-control bg-panel text-text-2"
      onChange={({ target }) => {
        preferences.set(key, target.value);
        for (const listener of listeners) listener();
      }}
    >
      {hostKinds.map((kind) => (
        <option key={kind} value={kind}>
          {t(`incidents:host.${kind}`)}
        </option>
      ))}
    </select>
  );
}
