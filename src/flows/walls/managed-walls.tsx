import { useState, type ComponentType } from 'react';
import { wallLimits, type ChangedWall, type ListedWall } from '#domain/session/access/walls.ts';
import { wallChanges } from '#state/service/use-walls.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { defaultWallSettings, readWallSettings, wallQuery } from '#widgets/wall/wall-settings.ts';
import { AddressDialog } from './address-dialog.tsx';
import { useWallChange } from './use-wall-change.tsx';
import { WallList } from './wall-list.tsx';
import { WallSetup, type WallFrameProps } from './wall-setup.tsx';

interface FormProps {
  readonly Frame: ComponentType<WallFrameProps>;
  /** `null`: a new wall. */
  readonly wall: ListedWall | null;
  readonly onDone: (changed: ChangedWall | null) => void;
}

/** The service's walls, for those who may create and revoke them. */
export function ManagedWalls({ Frame }: Pick<FormProps, 'Frame'>) {
  const [edited, setEdited] = useState<ListedWall | null>(null);
  const [changed, setChanged] = useState<ChangedWall | null>(null);
  const finish = (outcome: ChangedWall | null) => {
    setEdited(null);
    setChanged(outcome);
  };
  return (
    <>
      <WallList onEdit={setEdited} onAddress={setChanged} />
      <WallForm key={edited?.id} Frame={Frame} wall={edited} onDone={finish} />
      {changed !== null && <AddressDialog {...changed} onClose={() => setChanged(null)} />}
    </>
  );
}

function WallForm({ Frame, wall, onDone }: FormProps) {
  const { t } = useTranslation();
  const [name, setName] = useState(wall?.name ?? '');
  const [settings, setSettings] = useState(() =>
    wall === null ? defaultWallSettings : readWallSettings(wall.query).settings,
  );
  const { run, busy, failure } = useWallChange();
  const submit = async () => {
    const draft = { name, query: wallQuery(settings) };
    const changed = await run(wall === null ? wallChanges.create(draft) : wallChanges.edit(wall.id, draft));
    if (changed === null) return;
    setName('');
    onDone(changed);
  };
  const refused = busy ?? (name.trim() === '' ? t('walls:setup.needsName') : undefined);
  return (
    <WallSetup
      title={wall === null ? t('walls:setup.new') : t('walls:setup.edit', { name: literal(wall.name) })}
      Frame={Frame}
      settings={settings}
      onSettings={setSettings}
      nameField={
        <TextField
          label={t('walls:setup.name')}
          placeholder={t('walls:setup.nameExample')}
          maxLength={wallLimits.nameLength}
          autoFocus={wall !== null}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      }
    >
      {failure}
      <Button look="primary" refused={refused} onClick={() => void submit()}>
        {t(wall === null ? 'walls:setup.create' : 'walls:setup.save')}
      </Button>
      {wall !== null && <Button onClick={() => onDone(null)}>{t('walls:cancel')}</Button>}
      <span className="type-small text-text-3">{refused}</span>
    </WallSetup>
  );
}
