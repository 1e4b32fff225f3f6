import type { ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { zoneKinds } from '#domain/cluster/model/zones.ts';
import { compareNames } from '#lib/compare-names.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { zoneOf } from '#widgets/zone.ts';
import { ZoneButtons } from './zone-picks.tsx';

interface ServerPickerProps {
  readonly servers: readonly ServerModel[];
  readonly chosen: ReadonlySet<ServerName>;
  readonly onChoose: (servers: readonly ServerName[]) => void;
}

/** Checkboxes for the servers that fail. A zone or cluster button checks all of its servers. */
export function ServerPicker({ servers, chosen, onChoose }: ServerPickerProps) {
  const { t } = useTranslation();
  const tagOf = zoneOf(servers);
  const kinds = zoneKinds(servers);
  const set = (name: ServerName, lose: boolean) => {
    const others = [...chosen].filter((other) => other !== name);
    onChoose(lose ? [...others, name] : others);
  };
  return (
    <div className="flex flex-col gap-3">
      {kinds.map(({ kind, zones }) => (
        <Group key={kind} label={t(kind === 'cluster' ? 'what-if:clusters' : 'what-if:zones')}>
          <ZoneButtons zones={zones} chosen={chosen} onChoose={onChoose} />
        </Group>
      ))}
      <fieldset className="flex min-w-0 flex-col">
        <legend className="type-label mb-1 text-text-3">{t('what-if:servers')}</legend>
        <div className="max-h-[calc(50*var(--vh))] overflow-y-auto">
          {servers
            .toSorted((a, b) => compareNames(a.name, b.name))
            .map((server) => (
              <label
                key={server.name}
                className="flex min-h-7 items-center gap-2 pointer-coarse:min-h-10"
                data-testid="what-if-server"
                data-server={server.name}
              >
                <input
                  type="checkbox"
                  className="size-3.5 shrink-0 accent-(--accent)"
                  checked={chosen.has(server.name)}
                  onChange={(event) => set(server.name, event.target.checked)}
                />
                <Mark tone={server.mark} size={10} label={t(`model:mark.${server.mark}`)} />
                <Name text={server.name} among="server" />
                <Name
                  text={tagOf(server.name)}
                  among="zone"
                  className="type-mono ml-auto max-w-1/3 shrink-0 text-text-3"
                />
              </label>
            ))}
        </div>
      </fieldset>
    </div>
  );
}

function Group({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div role="group" aria-label={label} className="flex flex-col gap-1">
      <p className="type-label text-text-3">{label}</p>
      {children}
    </div>
  );
}
