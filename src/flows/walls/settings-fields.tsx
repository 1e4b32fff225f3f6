import { useState } from 'react';
import { formatShare } from '#text/format.ts';
import { formatNumber, languageName, languages, withUnit } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { scaleRange, suggestedScale, type WallSettings } from '#widgets/wall/wall-settings.ts';

interface SettingsFieldsProps {
  readonly settings: WallSettings;
  readonly onSettings: (settings: WallSettings) => void;
}

const rotations = [5, 10, 15, 20, 30, 45, 60, 120, 300].map((seconds) => seconds * 1000);
const scales = Array.from(
  { length: Math.round((scaleRange.max - scaleRange.min) * 20) + 1 },
  (_, step) => (scaleRange.min * 20 + step) / 20,
);
const timeZones = [...new Set(['UTC', ...Intl.supportedValuesOf('timeZone')])];

/** A wall may have been given a value that is not offered, such as a time zone that another browser spells differently. */
function including<Value>(current: Value, offered: readonly Value[]): readonly Value[] {
  return offered.includes(current) ? offered : [current, ...offered];
}

/** All settings but the pages. Each is a choice, so that none can be invalid. */
export function SettingsFields({ settings, onSettings }: SettingsFieldsProps) {
  const { t } = useTranslation();
  const set = (changes: Partial<WallSettings>) => onSettings({ ...settings, ...changes });
  const browsers = { value: '', label: t('walls:setup.ofBrowser') };
  return (
    <div className="grid grid-cols-2 gap-3">
      <Select
        label={t('walls:setup.rotate')}
        value={String(settings.rotate)}
        options={including(settings.rotate, rotations).map((ms) => ({
          value: String(ms),
          label: withUnit(formatNumber(ms / 1000), 's'),
        }))}
        onValue={(ms) => set({ rotate: Number(ms) })}
      />
      <Select
        label={t('walls:setup.theme')}
        value={settings.theme}
        options={(['dark', 'light'] as const).map((value) => ({ value, label: t(`walls:theme.${value}`) }))}
        onValue={(theme) => set({ theme })}
      />
      <Select
        label={t('walls:setup.language')}
        value={settings.language ?? ''}
        options={[browsers, ...languages.map((value) => ({ value, label: languageName(value) }))]}
        onValue={(value) => set({ language: languages.find((language) => language === value) ?? null })}
      />
      <Select
        label={t('walls:setup.timeZone')}
        value={settings.timeZone ?? ''}
        options={[
          browsers,
          ...including(settings.timeZone ?? 'UTC', timeZones).map((value) => ({ value, label: value })),
        ]}
        onValue={(value) => set({ timeZone: value === '' ? null : value })}
      />
      <ScaleFields scale={settings.scale} onScale={(scale) => set({ scale })} />
    </div>
  );
}

function ScaleFields({ scale, onScale }: { readonly scale: number; readonly onScale: (scale: number) => void }) {
  const { t } = useTranslation();
  const [inches, setInches] = useState('75');
  const [metres, setMetres] = useState('5');
  const suggestion = Number(inches) > 0 && Number(metres) > 0 ? suggestedScale(Number(inches), Number(metres)) : null;
  return (
    <div className="col-span-2 grid grid-cols-3 items-end gap-x-3 gap-y-1">
      <Select
        label={t('walls:setup.scale')}
        value={String(scale)}
        options={including(scale, scales).map((value) => ({ value: String(value), label: formatShare(value) }))}
        onValue={(value) => onScale(Number(value))}
      />
      <TextField
        label={t('walls:setup.inches')}
        type="number"
        min={1}
        value={inches}
        onChange={({ target }) => setInches(target.value)}
      />
      <TextField
        label={t('walls:setup.metres')}
        type="number"
        min={0.5}
        step={0.5}
        value={metres}
        onChange={({ target }) => setMetres(target.value)}
      />
      <div className="col-span-3 flex min-h-6 items-center justify-between gap-2">
        <p role="status" className="type-small text-text-3">
          {suggestion === null
            ? t('walls:suggestion.none')
            : t(suggestion.isEnough ? 'walls:suggestion.enough' : 'walls:suggestion.tooSmall', {
                scale: formatShare(suggestion.scale),
              })}
        </p>
        {suggestion !== null && suggestion.scale !== scale && (
          <Button size="small" onClick={() => onScale(suggestion.scale)}>
            {t('walls:suggestion.use', { scale: formatShare(suggestion.scale) })}
          </Button>
        )}
      </div>
    </div>
  );
}
