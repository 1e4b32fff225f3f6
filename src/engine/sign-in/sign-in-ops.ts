import { randomId } from '#lib/random-id.ts';
import { err, ok } from '#lib/result.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { withStorageTimeout } from '#engine/storage/storage-timeout.ts';
import type { FrameCredentials } from './frame-credentials.ts';
import { seal, unseal } from './seal.ts';

/** The operations that start, change and end the session. Only for a page that has an engine to itself. */
export function signInOps(holder: SessionHolder, frame: FrameCredentials): Partial<OpHandlers> {
  const { clock, keys } = holder.engine;
  /** Name of the key that seals this page's credentials. An engine that replaces a lost one inherits it. */
  let keyName = `${String(clock.now())} ${randomId()}`;
  return {
    connect: (request, { signal }) => holder.connect(request, signal),
    reconnectSealed: async (sealed, { signal }) => {
      keyName = sealed.keyName;
      const request = keys && (await withStorageTimeout(clock, unseal(keys, sealed)));
      return request ? holder.connect(request, signal) : err({ code: 'notAvailable' });
    },
    seal: async () => {
      const { session } = holder;
      if (!session || !keys) return ok(null);
      return ok(await seal(keys, keyName, session.request));
    },
    disconnect: async () => {
      holder.disconnect();
      // Sign-out succeeds even if the browser is slow to delete the key, or fails to.
      if (keys) await withStorageTimeout(clock, keys.clear(keyName)).catch(holder.fault);
      return ok(null);
    },
    frameKey: async () => ok(await frame.publicKey()),
    renew: (credentials, { signal }) =>
      holder.session ? frame.renew(holder.session, credentials, signal) : notAvailable,
    settings: (settings) => {
      holder.changeSettings(settings);
      return ok(null);
    },
  };
}
