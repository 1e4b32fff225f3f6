import { randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { BlockList } from 'node:net';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import type { Terminal } from '#service/terminal.ts';
import { isFromProxy } from './addresses.ts';
import { admitWhile, type WayIn } from './admission.ts';
import { badIdentity } from './refusals.ts';
import { isOutsideName, personByRoles, type RolesFile } from './roles-file.ts';

/** The headers in which a proxy names the person and their groups, in lower case, and the roles of these. */
export interface ProxyIdentity {
  readonly userHeader: string;
  readonly groupsHeader: string | undefined;
  readonly groupsSeparator: string;
  readonly roles: RolesFile;
}

/**
 * A proxy checks a socket only when it opens, so a page must come through it again within this time. Hidden tabs run
 * their timers once a minute (ms).
 */
export const proxyLease: DurationMs = 180_000;
const warnEvery: DurationMs = 60_000;

/** Lets in whom a reverse proxy at one of the named addresses has signed in. */
export function proxyWay(
  { userHeader, groupsHeader, groupsSeparator, roles }: ProxyIdentity,
  proxies: BlockList,
  terminal: Pick<Terminal, 'warn'>,
): WayIn {
  let warnedAt = -Infinity;
  return {
    methods: ['proxy'],
    async admit(request, place) {
      const [names, lists] = [valuesOf(request, userHeader), valuesOf(request, groupsHeader)];
      const at = performance.now();
      if (names.join('') === '') return null;
      if (!isFromProxy(request, proxies)) {
        if (at - warnedAt < warnEvery) return null;
        warnedAt = at;
        terminal.warn(
          `Ignored ${userHeader} from ${request.socket.remoteAddress ?? ''}, which is not in --proxy-from.`,
        );
        return null;
      }
      // A proxy that adds its header to the client's sends two, or one with a comma.
      const name = names.join();
      if (name.includes(',') || !isOutsideName(name) || lists.length > 1) return err(badIdentity);
      const groups = lists.flatMap((list) => list.split(groupsSeparator)).map((group) => group.trim());
      // Each page is a session of its own, so that another browser of the same person does not keep it open.
      const session = `proxy:${JSON.stringify([name, place.target.searchParams.get('page') ?? randomUUID()])}`;
      const admitted = await admitWhile(session, () =>
        performance.now() - at < proxyLease ? personByRoles({ name, groups }, roles, place) : null,
      );
      return admitted?.ok === true ? ok({ ...admitted.value, isBrief: true }) : admitted;
    },
  };
}

/** Node reads headers as Latin-1, and proxies write them as UTF-8. */
function valuesOf({ headersDistinct }: IncomingMessage, header = ''): readonly string[] {
  return (headersDistinct[header] ?? []).map((value) => Buffer.from(value, 'latin1').toString().normalize());
}
