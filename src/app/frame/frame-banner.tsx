import { mayHideAudit } from '#domain/session/installation/config.ts';
import { useEngineState, useStaleness } from '#state/engine/use-engine-state.ts';
import { useFrame } from '#state/frame.ts';
import { useInstallation } from '#state/installation.ts';
import { useTranslation } from '#ui/translate.ts';
import { Banner } from '#app/shell/banner.tsx';
import { NewVersionBanner } from '#app/shell/new-version-banner.tsx';
import { useDataAge } from '#app/shell/use-data-age.ts';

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
