import { useState, type ComponentType, type ReactNode } from 'react';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { wallQuery, type WallPage, type WallSettings } from '#widgets/wall/wall-settings.ts';
import { PageChoice } from './page-choice.tsx';
import { SettingsFields } from './settings-fields.tsx';

export interface WallFrameProps {
  /** The settings, as in the wall's address. */
  readonly query: string;
  readonly isPortrait: boolean;
}

interface WallSetupProps {
  readonly title: string;
  readonly Frame: ComponentType<WallFrameProps>;
  readonly settings: WallSettings;
  readonly onSettings: (settings: WallSettings) => void;
  readonly nameField?: ReactNode;
  /** What to do with the settings. */
  readonly children: ReactNode;
}

const orientations = ['landscape', 'portrait'] as const;

/** A wall's settings, next to the wall that they make. */
export function WallSetup({ title, Frame, settings, onSettings, nameField, children }: WallSetupProps) {
  const { t } = useTranslation();
  const [orientation, setOrientation] = useState<(typeof orientations)[number]>('landscape');
  const [chosen, setChosen] = useState<WallPage | null>(null);
  const page = settings.pages.find((one) => one === chosen) ?? settings.pages[0];
  return (
    <Panel title={title}>
      <div className="grid gap-x-5 gap-y-4 @3xl:grid-cols-[20rem_minmax(0,1fr)]">
        <div className="flex min-w-0 flex-col gap-3">
          {nameField}
          <PageChoice pages={settings.pages} onPages={(pages) => onSettings({ ...settings, pages })} />
          <SettingsFields settings={settings} onSettings={onSettings} />
        </div>
        <div className="flex min-w-0 flex-col gap-2">
          <Segmented
            label={t('walls:preview.page')}
            current={page}
            options={settings.pages.map((id) => ({ id, label: t(`wall:page.${id}`) }))}
            onChoose={setChosen}
          />
          <Frame query={wallQuery({ ...settings, pages: [page] })} isPortrait={orientation === 'portrait'} />
          <div className="flex flex-wrap items-center justify-between gap-x-4 gap-y-1">
            <p className="type-small flex-1 basis-64 text-text-3">{t('walls:preview.note')}</p>
            <Segmented
              label={t('walls:preview.orientation')}
              current={orientation}
              options={orientations.map((id) => ({ id, label: t(`walls:preview.${id}`) }))}
              onChoose={setOrientation}
            />
          </div>
          <div className="mt-2 flex flex-wrap items-center gap-2">{children}</div>
        </div>
      </div>
    </Panel>
  );
}
