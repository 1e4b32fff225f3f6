import { useEffect, type ReactNode } from 'react';
import { ConnectPage, type ConnectPageProps, type WantedUser } from '#pages/connect/connect-page.tsx';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { installationSettings, useInstallation } from '#state/installation.ts';
import { loadFirstScreen } from './first-screen.ts';
import { ConfigBanner } from './shell/config-banner.tsx';
import { LanguageSwitch } from './shell/language-switch.tsx';
import { Brand } from './shell/logo.tsx';
import { parseRoute } from './shell/route-info.ts';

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
    Promise.all([import('./warm-up/warm-up.tsx'), loadFirstScreen()])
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
    const { prepareDemo } = await import('./demo/demo.tsx');
    return prepareDemo(client, user);
  }
  return null;
}
