import { randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import {
  frameParameter,
  frameProtocol,
  frameTokenPrefix,
  type FrameRefusal,
} from '#domain/session/access/frame-tokens.ts';
import { signInHeaders } from '#domain/session/access/sign-in.ts';
import { err, ok } from '#lib/result.ts';
import type { HttpRefusal, WayIn } from '#service/access/admission.ts';
import { rightsKey } from '#service/access/holder.ts';
import { bearerOf, digest, protocolsOf } from '#service/access/secrets.ts';
import { filesPath } from '#service/files/addresses.ts';
import type { FrameTokens } from './frame-tokens.ts';

const reasons: Readonly<Record<FrameRefusal, string>> = {
  expired: 'This frame token has expired.',
  revoked: 'This frame token was revoked, or the token that issued it was changed or removed.',
  unknown: 'This is no frame token of this cluster. A restart of the service ends all frame tokens.',
};

const notForFrames: HttpRefusal = { status: 403, text: 'A frame token cannot be used for this.' };

/**
 * Decides every request that says it is a frame's, by its token alone. It must be asked first, so that a frame never
 * gets the rights of a person who is signed in to the same browser.
 */
export function frameWay(tokens: FrameTokens): WayIn {
  return {
    admitsPrograms: true,
    async admit(request, { target, cluster }) {
      const token = presentedToken(request, target);
      if (token === null) return null;
      const hash = digest(token);
      const holder = await tokens.holderOf(hash, cluster.id);
      if (!holder.ok) return err(refusalFor(holder.error));
      if (!isForFrames(target.pathname)) return err(notForFrames);
      const page = target.searchParams.get('page') ?? randomUUID();
      return ok({
        person: holder.value,
        // A later token takes over the page's socket only if all of this is the same.
        session: `frame:${cluster.id}:${rightsKey(holder.value)}:${page}`,
        isStillValid: async () => (await tokens.holderOf(hash, cluster.id)).ok,
      });
    },
  };
}

/** `null`: the request is not a frame's. */
function presentedToken(request: IncomingMessage, { searchParams }: URL): string | null {
  const protocols = protocolsOf(request);
  const token = [...protocols, bearerOf(request)].find((word) => word?.startsWith(frameTokenPrefix));
  return token ?? (searchParams.has(frameParameter) || protocols.includes(frameProtocol) ? '' : null);
}

/** The other paths are about all clusters, or make secrets that would outlast the token. */
function isForFrames(path: string): boolean {
  return ['/engine', '/session', '/webhook'].includes(path) || path.startsWith(`/${filesPath}`);
}

function refusalFor(reason: FrameRefusal): HttpRefusal {
  return { status: 401, text: reasons[reason], headers: { [signInHeaders.reason]: reason } };
}
