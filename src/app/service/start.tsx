import type { ReactNode } from 'react';
import { EngineClient } from '#state/engine/engine-client.ts';
import { serviceSpawner, type ServiceAccess } from '#state/engine/service-port.ts';
import { servedCluster } from '#state/service/served-cluster.ts';
import { cookieAccess } from '#state/sign-in/cookie-access.ts';
import { accessDenial, clusterGone, signInWithCode } from '#state/sign-in/service-access.ts';
import { literal } from '#text/literal.ts';
import { setPageSubject } from '#ui/page-subject.ts';
import { setMessageContext } from '#ui/translate.ts';
import { setClockOffset } from '#ui/use-now.ts';
import { watchForCode } from './one-time-address.ts';
import { ServiceScreen } from './service-screen.tsx';

/**
 * Sets the page up for the service that served it. Returns the screen that is shown until there is a cluster to show.
 * Call after `startI18n` and before the router is created.
 */
export function prepareForService(): ReactNode {
  setMessageContext('service');
  watchForCode((code) => void signInWithCode(code));
  return <ServiceScreen />;
}

/** Joins the service's session. */
export function joinService(build: string, access: ServiceAccess = cookieAccess()): EngineClient {
  const client = new EngineClient(serviceSpawner(build, access), build, 'service');
  client.state.subscribe(({ clockOffset }) => setClockOffset(clockOffset));
  accessDenial.subscribe((denial) => {
    if (denial !== null) client.forgetSession();
  });
  clusterGone.subscribe((isGone) => {
    if (isGone) client.forgetSession();
  });
  servedCluster.subscribe((tag) => setPageSubject(tag?.label ? literal(tag.label) : null));
  return client;
}
