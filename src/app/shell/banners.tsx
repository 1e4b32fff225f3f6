import type { ReactNode } from 'react';
import { mayHideAudit } from '#domain/session/installation/config.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useEngineState } from '#state/engine/use-engine-state.ts';
import { useDocumentFlows } from '#state/flows.tsx';
import { installationSettings, useInstallation } from '#state/installation.ts';
import { useIsFramedByStranger } from '#state/sign-in/use-person.ts';
import { formatAge } from '#text/format.ts';
import { joinSentences } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ServiceBanners } from '#app/service/service-banners.tsx';
import { Banner } from './banner.tsx';
import { ConfigBanner } from './config-banner.tsx';
import { EchoBanner } from './echo-banner.tsx';
import { NewVersionBanner } from './new-version-banner.tsx';
import { SizeBanner } from './size-banner.tsx';
import { useDataAge } from './use-data-age.ts';

/** Shows when and why the displayed data is stale. `controls` is off on a wall display, which has no input. */
export function Banners({ controls }: { readonly controls: boolean }) {
  const isService = useEngine().home === 'service';
  return (
    <>
      {isService ? <ServiceBanners controls={controls} /> : <SessionBanner controls={controls} />}
      <FramedBanner />
      <SizeBanner controls={controls} />
      <EchoBanner controls={controls} />
    </>
  );
}

/** A web server that sends no headers lets any page frame the console. */
function FramedBanner() {
  const { t } = useTranslation();
  const { CommandHost } = useDocumentFlows();
  if (!useIsFramedByStranger() || CommandHost === undefined) return null;
  return <Banner tone="warn" title={t('rights:framed')} body={t('rights:lack.stranger')} />;
}

/** Shows the most severe problem with the worker, the sign-in or the connection. */
function SessionBanner({ controls }: { readonly controls: boolean }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const { health, status, sessionLost, wrongBuild } = useEngineState();
  const knownAge = useDataAge();
  const age = knownAge ?? '—';
  const signInLink = controls ? <ButtonLink href={paths.connect()}>{t('shell:banner.login')}</ButtonLink> : null;

  if (wrongBuild) return <NewVersionBanner />;
  switch (health) {
    case 'silent':
      return (
        <Banner
          tone="unknown"
          title={t('shell:banner.engineSilent')}
          body={t('shell:banner.engineSilentBody', { age })}
        />
      );
    case 'restarting':
      return (
        <Banner
          tone="unknown"
          title={t('shell:banner.engineRestarting')}
          body={t('shell:banner.engineRestartingBody', { age })}
        />
      );
    case 'stopped': {
      const start = <Button onClick={() => engine.revive()}>{t('shell:banner.engineStart')}</Button>;
      return (
        <Banner
          tone="crit"
          title={t('shell:banner.engineStopped')}
          body={t('shell:banner.engineStoppedBody')}
          action={start}
        />
      );
    }
    case 'starting':
    case 'answering':
      break;
  }
  if (sessionLost) {
    return (
      <Banner
        tone="warn"
        title={t('shell:banner.loginLost')}
        body={t('shell:banner.loginLostBody')}
        action={signInLink}
      />
    );
  }
  if (status?.link === 'live' && status.identity?.readOnly === true && controls) {
    return <ReadOnlyBanner login={signInLink} />;
  }
  if (status?.link === 'live' && status.auditLog && controls) {
    const { unwritten } = status.auditLog;
    const title = unwritten > 0 ? t('shell:banner.unwritten', { count: unwritten }) : t('shell:banner.unread');
    return <Banner tone="warn" title={title} body={t('shell:banner.journalBody')} />;
  }
  if (status === null || status.link === 'live' || knownAge === null) return null;
  if (status.link === 'refused') {
    return (
      <Banner
        tone="crit"
        title={t('shell:banner.refused')}
        body={t('shell:banner.refusedBody', { age })}
        action={signInLink}
      />
    );
  }
  const next =
    status.nextAttemptIn === null ? '' : t('shell:banner.linkDownNext', { in: formatAge(status.nextAttemptIn) });
  return (
    <Banner
      tone="unknown"
      title={t('shell:banner.linkDown')}
      body={joinSentences([t('shell:banner.linkDownBody', { age }), next])}
    />
  );
}

/** Explains why changes are disabled even though the user has permission. */
function ReadOnlyBanner({ login: signInLink }: { readonly login: ReactNode }) {
  const { t } = useTranslation();
  const reading = useInstallation();
  if (mayHideAudit(reading)) return <ConfigBanner />;
  if (installationSettings().readOnly === true) {
    return <Banner tone="warn" title={t('shell:banner.readOnly')} body={t('shell:banner.readOnlyBody')} />;
  }
  return <Banner tone="warn" title={t('config:changed')} body={t('config:changedBody')} action={signInLink} />;
}
