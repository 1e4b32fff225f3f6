import type { ReactNode } from 'react';
import { EngineClient } from '../../state/engine-client';
import { watchForCode } from '../../state/service-access';
import { serviceSpawner } from '../../state/service-port';
import { setClockOffset } from '../../ui/use-now';
import { ServiceScreen } from './service-screen';

/** Joins the session of the service that served this page. `connect` is shown until there is a cluster to show. */
export function joinService(build: string): { readonly client: EngineClient; readonly connect: ReactNode } {
  watchForCode();
  const client = new EngineClient(serviceSpawner(build), build, 'service');
  client.state.subscribe(({ clockOffset }) => setClockOffset(clockOffset));
  return { client, connect: <ServiceScreen /> };
}
