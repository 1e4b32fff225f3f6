import { useEffect, type ReactNode } from 'react';
import { ConnectPage, type ConnectPageProps, type WantedUser } from '../pages/connect/connect-page';
import type { EngineClient } from '../state/engine/engine-client';
import { installationSettings, useInstallation } from '../state/installation';
import { loadFirstScreen } from './first-screen';
import { ConfigBanner } from './shell/config-banner';
import { LanguageSwitch } from './shell/language-switch';
import { Brand } from './shell/logo';
import { parseRoute } from './shell/route-info';

interface ConnectProps extends Pick<ConnectPageProps, 'user' | 'offer' | 'notice' | 'keeping'> {
  /** What follows the sign-in, if that is the console. It is prepared in the meantime. */
  readonly shell?: ReactNode;
}

/** The connect screen, configured for this installation. */
export function Connect({ shell, ...props }: ConnectProps) {
  const { servers } = useInstallation().config;
  // While a person types.
  useEffect(() => {
    if (shell === undefined) return;
    const left = new AbortController();
    Promise.all([import('./warm-up/warm-up'), loadFirstScreen()])
      .then(([{ warmUp }]) => warmUp(shell, left.signal))
      .catch(() => undefined);
    return () => left.abort();
  }, [shell]);
  return (
    <>
      <ConfigBanner />
      <ConnectPage
        mark={<Brand />}
        settings={<LanguageSwitch />}
        servers={servers}
        linked={parseRoute(location.hash.replace(/^#|\?.*/g, '')).cluster}
        installation={installationSettings()}
        {...props}
      />
    </>
  );
}

/** Demo sign-in exists only in the demo build. In other builds the condition is false at compile time. */
export async function loadDemo(client: EngineClient, user: WantedUser): Promise<ReactNode> {
  if (import.meta.env.MODE === 'demo') {
    const { prepareDemo } = await import('./demo/demo');
    return prepareDemo(client, user);
  }
  return null;
}
