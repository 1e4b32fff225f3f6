import { randomId } from '../../lib/random-id';
import { err, ok } from '../../lib/result';
import type { OpHandlers } from '../serving/op-server';
import type { SessionHolder } from '../session/session-holder';
import { withStorageTimeout } from '../storage/storage-timeout';
import type { FrameOp } from './frame-ops';

export type SignInOp =
  | 'connect'
  | 'reconnectSealed'
  | 'seal'
  | 'disconnect'
  | 'settings'
  | 'connectStreaming'
  | 'disconnectStreaming'
  | FrameOp;

/** The operations that start, change and end the session. Only for a page that has an engine to itself. */
export function signInOps(holder: SessionHolder): Pick<OpHandlers, Exclude<SignInOp, FrameOp>> {
  const { clock, keys } = holder.engine;
  /** Name of the key that seals this page's credentials. An engine that replaces a lost one inherits it. */
  let keyName = `${String(clock.now())} ${randomId()}`;
  return {
    connect: (request, signal) => holder.connect(request, signal),
    reconnectSealed: async (sealed, signal) => {
      keyName = sealed.keyName;
      const { unseal } = await import('./seal');
      const request = keys && (await withStorageTimeout(clock, unseal(keys, sealed)));
      return request ? holder.connect(request, signal) : err({ code: 'notAvailable' });
    },
    seal: async () => {
      const { session } = holder;
      if (!session || !keys) return ok(null);
      // Nothing waits for this, so it is loaded after the first model.
      const { seal } = await import('./seal');
      return ok(await seal(keys, keyName, session.request));
    },
    disconnect: async () => {
      holder.disconnect();
      // Sign-out succeeds even if the browser is slow to delete the key, or fails to.
      if (keys) await withStorageTimeout(clock, keys.clear(keyName)).catch(holder.fault);
      return ok(null);
    },
    connectStreaming: async (signIn, signal) =>
      (await holder.session?.streaming())?.connect(signIn, signal) ?? err({ code: 'notAvailable' }),
    disconnectStreaming: async (name) => {
      (await holder.session?.streaming())?.disconnect(name);
      return ok(null);
    },
    settings: (settings) => {
      holder.changeSettings(settings);
      return Promise.resolve(ok(null));
    },
  };
}
