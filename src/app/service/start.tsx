import type { ReactNode } from 'react';
import { EngineClient } from '../../state/engine-client';
import { accessDenial, signInWithCode } from '../../state/service-access';
import { serviceSpawner } from '../../state/service-port';
import { setMessageContext } from '../../ui/translate';
import { setClockOffset } from '../../ui/use-now';
import { serviceMessages } from '../i18n/service-messages';
import { addMessages } from '../i18n/start';
import { setServiceParts } from '../shell/service-parts';
import { watchForCode } from './one-time-address';
import { ServiceBanners } from './service-banners';
import { ServiceScreen } from './service-screen';
import { ServiceSignOut } from './service-sign-out';

/**
 * Joins the session of the service that served this page. `connect` is shown until there is a cluster to show. Call after
 * `startI18n`.
 */
export function joinService(build: string): { readonly client: EngineClient; readonly connect: ReactNode } {
  addMessages('en', serviceMessages);
  setMessageContext('service');
  setServiceParts({ Banners: ServiceBanners, SignOut: ServiceSignOut });
  watchForCode((code) => void signInWithCode(code));
  const client = new EngineClient(serviceSpawner(build), build, 'service');
  client.state.subscribe(({ clockOffset }) => setClockOffset(clockOffset));
  accessDenial.subscribe((denial) => {
    if (denial !== null) client.forgetSession();
  });
  return { client, connect: <ServiceScreen /> };
}
