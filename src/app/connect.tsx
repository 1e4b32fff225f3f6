import { useEffect, type ReactNode } from 'react';
import { ConnectPage, type ConnectPageProps, type WantedUser } from '../pages/connect/connect-page';
import type { EngineClient } from '../state/engine/engine-client';
import { installationSettings, useInstallation } from '../state/installation';
import { loadFirstScreen } from './first-screen';
import { ConfigBanner } from './shell/config-banner';
import { LanguageSwitch } from './shell/language-switch';
import { Brand } from './shell/logo';
import { parseRoute } from './shell/route-info';

/** The connect screen, configured for this installation. */
export function Connect(props: Pick<ConnectPageProps, 'user' | 'offer' | 'notice' | 'keeping'>) {
  const { servers } = useInstallation().config;
  const isWall = props.user === 'observer';
  // While a person types.
  useEffect(() => {
    if (!isWall) void loadFirstScreen();
  }, [isWall]);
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
