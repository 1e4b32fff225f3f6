import { FrameAccess } from '#state/sign-in/frame-access.ts';
import type { TokenRefusal, TokenSignIn } from '#state/sign-in/token-sign-in.ts';
import { joinService } from './start.tsx';

/** Joins the service's session as a frame. No socket opens before the first token. */
export function serviceTokenSignIn(build: string): TokenSignIn {
  const listeners: ((why: TokenRefusal) => void)[] = [];
  const access = new FrameAccess((why) => {
    client.forgetSession();
    for (const listener of listeners) listener(why);
  });
  const client = joinService(build, access);
  return {
    client,
    publicKey: () => Promise.resolve(null),
    take: (token) => access.take(token),
    onLost: (listener) => void listeners.push(listener),
    signOut() {
      access.signOut();
      client.forgetSession();
      return Promise.resolve();
    },
  };
}
