import { mayHideAudit } from '../../domain/session/installation/config';
import { useEngineState, useStaleness } from '../../state/engine/use-engine-state';
import { useFrame } from '../../state/frame';
import { useInstallation } from '../../state/installation';
import { useTranslation } from '../../ui/translate';
import { Banner } from '../shell/banner';
import { NewVersionBanner } from '../shell/new-version-banner';
import { useDataAge } from '../shell/use-data-age';

/** Whoever looks at a frame runs neither the service nor the cluster, so this says what holds and not what to repair. */
export function FrameBanner() {
  const { t } = useTranslation();
  const { wrongBuild, status } = useEngineState();
  const isStale = useStaleness() !== null;
  const age = useDataAge();
  const isConfigFaulty = mayHideAudit(useInstallation());
  const isMeantToAct = useFrame()?.scopes.some((scope) => scope !== 'read') ?? false;
  if (wrongBuild) return <NewVersionBanner />;
  if (isStale && age !== null)
    return <Banner tone="unknown" title={t('shell:banner.linkDown')} body={t('shell:banner.linkDownBody', { age })} />;
  if (status?.identity?.readOnly !== true || !isMeantToAct) return null;
  const body = t(isConfigFaulty ? 'shell:banner.frameConfig' : 'shell:banner.frameInsecure');
  return <Banner tone="warn" title={t('shell:noFlow.title')} body={body} />;
}
