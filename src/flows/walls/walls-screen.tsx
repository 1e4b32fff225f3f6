import { useState, type ComponentType } from 'react';
import { wallAddress } from '#domain/session/access/walls.ts';
import { engineHome } from '#state/engine/engine-home.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { defaultWallSettings, wallQuery } from '#widgets/wall/wall-settings.ts';
import { LoopbackNotice } from './loopback-notice.tsx';
import { ManagedWalls } from './managed-walls.tsx';
import { WallSetup, type WallFrameProps } from './wall-setup.tsx';

export interface WallsScreenProps {
  /** Draws the wall. */
  readonly Frame: ComponentType<WallFrameProps>;
}

/** Sets up wall monitors. */
export function WallsScreen({ Frame }: WallsScreenProps) {
  const { t } = useTranslation();
  const mayManage = useMay('manageWalls') && engineHome() === 'service';
  return (
    <Page title={t('shell:nav.walls')} lead={t('walls:lead')}>
      {mayManage ? <ManagedWalls Frame={Frame} /> : <OwnWall Frame={Frame} />}
    </Page>
  );
}

/** An address without a code, for a browser that signs in by other means. */
function OwnWall({ Frame }: WallsScreenProps) {
  const { t } = useTranslation();
  const [settings, setSettings] = useState(defaultWallSettings);
  const address = wallAddress(new URL('wall.html', document.baseURI).href, null, wallQuery(settings));
  return (
    <WallSetup title={t('walls:setup.new')} Frame={Frame} settings={settings} onSettings={setSettings}>
      <div className="flex w-full flex-col gap-2" data-testid="wall-address">
        <CodeBlock text={address} label={t('walls:address.label')} copy={t('ui:copy')} copied={t('ui:copied')} />
        <p className="text-text-2">{t('walls:address.own')}</p>
        <LoopbackNotice address={address} />
      </div>
    </WallSetup>
  );
}
