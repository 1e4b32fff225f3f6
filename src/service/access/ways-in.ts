import type { ServiceSetup } from '../read-setup';
import { addressWay } from './address-way';
import type { WayIn } from './admission';
import { BrowserSessions } from './browser-sessions';
import { browserTokens, oneTimeCodes } from './secrets';
import type { Site } from './site';

/** The ways in for people, in the order in which the gate asks them. */
export function waysForPeople(site: Site, stateFolder: string, { standingCode }: ServiceSetup): readonly WayIn[] {
  const sessions = new BrowserSessions(site, browserTokens(stateFolder));
  return [addressWay(sessions, oneTimeCodes(stateFolder), standingCode)];
}
