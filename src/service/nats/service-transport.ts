import { isIP } from 'node:net';
import type { Clock } from '#domain/base/clock.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { claimsOf } from '#domain/session/access/user-keys.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { err, ok } from '#lib/result.ts';
import { connectTransport } from '#transport/connect.ts';
import type { LinkProblem } from '#transport/transport.ts';
import type { Wire } from '#transport/wire.ts';
import type { ChannelRoute } from './channel.ts';
import { ServerList } from './server-list.ts';
import { ServerSocket } from './server-socket.ts';
import { serverAddress, type ServerAddress } from './server-urls.ts';
import { fault } from './socket-fault.ts';
import type { NatsTarget, TargetAccess } from './target.ts';
import { utcTime } from './validity.ts';

/** Keeps the servers of the main target from one run to the next. The list includes the configured ones. */
export interface AdvertisedServers {
  readonly remembered: readonly string[];
  readonly remember: (urls: readonly string[]) => void;
}

/** The `nats` CLI's default timeout. A start must not fail because a name takes a moment to resolve. */
const dialTimeoutMs = 5000;

/**
 * Connects as the target whose `signIn.credentials` are passed. Any other credentials were typed into a page. They go
 * to the servers of the main target whatever URLs come with them, so that a page cannot make the service dial a host.
 * @param streaming the targets of NATS Streaming systems, whose servers are not those of the cluster
 */
export function serviceTransport(
  main: NatsTarget,
  accounts: readonly NatsTarget[],
  advertised: AdvertisedServers,
  streaming: readonly NatsTarget[] = [],
): EngineDeps['connectTransport'] {
  const mainServers = new ServerList(main.addresses, advertised.remembered, advertised.remember);
  const choices = new Map<NatsTarget, CredentialChoice>();
  return async (options, clock, signal) => {
    const own = [main, ...accounts, ...streaming].find(({ signIn }) => signIn.credentials === options.credentials);
    const target = own ?? main;
    const known = streaming.includes(target) ? [] : mainServers.urls;
    const servers = target === main ? mainServers : new ServerList(target.addresses, known);
    const choice = choices.getOrInsertComputed(target, () => ({ isFallback: false }));
    const read = () => target.read(own ? undefined : options.credentials);
    const wire = serviceWire(read, choice, servers, clock, options.isBulk === true);
    const connect = () =>
      connectTransport({ dialTimeoutMs, ...options, urls: target.signIn.urls }, clock, signal, wire);
    const { isFallback } = choice;
    const first = await connect();
    return first.ok || choice.isFallback === isFallback ? first : connect();
  };
}

/** Which of its two credentials a target dials with, if it has two. Each rejection turns to the other. */
interface CredentialChoice {
  isFallback: boolean;
}

function serviceWire(
  read: () => ReturnType<NatsTarget['read']>,
  choice: CredentialChoice,
  servers: ServerList,
  clock: Clock,
  isBulk: boolean,
): Wire {
  return {
    // The URLs are those of a target, which has checked them.
    checkUrl: ok,
    fallbacks: () => servers.fallbacks,
    persistent: true,
    prepare(url) {
      const address = serverAddress(url);
      if (address === null) return err({ code: 'invalidUrl', url, detail: null });
      const access = read();
      if (!access.ok) return err({ ...fault('fileUnusable', access.error.problem), url });
      const [{ fallback }, { isFallback }] = [access.value, choice];
      const credentials = (isFallback ? fallback : null) ?? access.value.credentials;
      const route = { ...routeTo(address, access.value, servers.configured), isBulk };
      let socket: ServerSocket | undefined;
      return ok({
        credentials,
        open: () => (socket = new ServerSocket(route, (urls) => servers.learn(urls))),
        refine(problem) {
          if (problem.code === 'wrongPassword' && fallback !== null) choice.isFallback = !isFallback;
          return socket?.fault ? { ...socket.fault, url } : withStartOfValidity(problem, credentials, clock);
        },
      });
    },
  };
}

function routeTo(
  address: ServerAddress,
  { tls, tlsFirst }: TargetAccess,
  configured: readonly ServerAddress[],
): ChannelRoute {
  const needsTls = tls.isNamed || tlsFirst || [address, ...configured].some(({ isSecure }) => isSecure);
  // As in nats.go: servers advertise IP addresses, which certificates seldom name, so the configured names count instead.
  const isAdvertisedIp = isIP(address.host) !== 0 && !configured.some(({ url }) => url === address.url);
  const configuredNames = configured.map(({ host }) => host).filter((host) => isIP(host) === 0);
  const names = isAdvertisedIp && configuredNames.length > 0 ? configuredNames : [address.host];
  return { address, needsTls, tlsFirst, tls, names };
}

/** Servers report a JWT that is not valid yet like any other rejected credentials. */
function withStartOfValidity(problem: LinkProblem, credentials: Credentials, clock: Clock): LinkProblem {
  const notBefore = claimsOf(credentials)?.notBefore ?? 0;
  if (problem.code !== 'wrongPassword' || notBefore * 1000 <= clock.now()) return problem;
  return { ...fault('credentialsNotYetValid', utcTime(notBefore)), url: problem.url };
}
