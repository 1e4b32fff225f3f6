import { createStore, useStore } from 'zustand';
import { preferences } from '../../../lib/storage';
import { hostKinds, type HostKind } from '../../../text/findings/guides/host-commands';
import { useTranslation } from '../../../ui/translate';

const key = 'conclave.host';
/** Only counts: the choice itself is read from the storage, which changes with a frame's holder. */
const choices = createStore(() => 0);

/** How the servers are run, as last chosen in any {@link HostChoice}. */
export function useHostKind(): HostKind {
  return useStore(choices, () => hostKinds.find((kind) => kind === preferences.get(key)) ?? 'systemd');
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
        choices.setState((count) => count + 1);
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
