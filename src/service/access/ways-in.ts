import type { ServiceSetup } from '#service/read-setup.ts';
import type { Terminal } from '#service/terminal.ts';
import { addressWay } from './address-way.ts';
import type { WayIn } from './admission.ts';
import type { BrowserSessions } from './browser-sessions.ts';
import { firstAdministrator } from './first-administrator.ts';
import { passwordWay } from './password-way.ts';
import { proxyWay } from './proxy-way.ts';
import { oneTimeCodes } from './secrets.ts';
import { bearerWay, tokenWay } from './token-way.ts';

/** The ways in for people, in the order in which the gate asks them. One-time addresses work whatever else is broken. */
export function waysForPeople(
  sessions: BrowserSessions,
  stateFolder: string,
  { standingCode, access }: ServiceSetup,
  terminal: Terminal,
  provider: WayIn | null,
): readonly WayIn[] {
  const { identity, proxies } = access;
  const isFirst = (name: string) => name === firstAdministrator && access.adminPassword !== null;
  const adminPassword =
    access.adminPassword && sessions.follow(access.adminPassword, ({ by, name }) => by === 'password' && isFirst(name));
  const passwords =
    access.passwords && sessions.follow(access.passwords, ({ by, name }) => by === 'password' && !isFirst(name));
  const tokens = access.tokens && sessions.follow(access.tokens, ({ by }) => by === 'token');
  const others = passwords ?? adminPassword;
  const fileFor = others && ((name: string) => (isFirst(name) && adminPassword) || others);
  const bearer = tokens === null ? [] : [bearerWay(tokens)];
  const cookies = [
    addressWay(sessions, oneTimeCodes(stateFolder), standingCode),
    fileFor && passwordWay(sessions, fileFor, proxies, terminal),
    tokens && tokenWay(sessions, tokens),
    provider,
  ].filter((way) => way !== null);
  if (identity === null) return [...bearer, ...cookies];
  const proxy = proxyWay(identity, proxies, terminal);
  const afterProxy = cookies.map((way) => (way.methods === undefined ? way : orElse(way, proxy)));
  return [...bearer, unlessRefused(proxy), ...afterProxy, proxy];
}

/** A person whom the proxy names and who has a role wins over a cookie, which someone else may have left behind. */
function unlessRefused(proxy: WayIn): WayIn {
  return {
    async admit(request, place) {
      const decision = await proxy.admit(request, place);
      return decision?.ok === true ? decision : null;
    },
  };
}

/** If a cookie no longer works either, the proxy's refusal says more. */
function orElse(way: WayIn, proxy: WayIn): WayIn {
  return {
    ...way,
    async admit(request, place) {
      const decision = await way.admit(request, place);
      return decision?.ok === false ? ((await proxy.admit(request, place)) ?? decision) : decision;
    },
  };
}
