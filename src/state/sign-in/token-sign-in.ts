import type { Result } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';

/** What a host hands to its frame. */
export interface FrameToken {
  /** `service`: issued by the service. The others are for the NATS servers; `nats-jwt` is bound to the frame's key. */
  readonly kind: 'service' | 'nats-jwt' | 'nats-jwt-bearer' | 'auth-token';
  readonly value: string;
}

/** Why a token does not let the frame in, or no longer does. */
export type TokenRefusal =
  | 'expired'
  | 'revoked'
  /** Unknown, or refused without a reason. */
  | 'refused'
  /** A JWT for another key than the frame's. */
  | 'wrongKey'
  /** A NATS credential for the service, or the reverse. */
  | 'wrongKind'
  /** A renewal for another person, role or account. */
  | 'otherHolder'
  /** The user may not see its account's streams. */
  | 'permissionsMissing'
  /** No WebSocket opened. A browser reports a refused origin exactly as it does a closed port. */
  | 'socketFailed'
  /** The browser does not allow the WebSocket. */
  | 'socketBlocked'
  /** The account or the server accepts no more connections. */
  | 'connectionLimit'
  | 'unreachable';

/** Signs a frame in with its host's tokens. Each home of the engine has one. */
export interface TokenSignIn {
  readonly client: EngineClient;
  /** Equal for all tokens of one person. Only where the engine does not name the person itself. */
  readonly holder?: string | null;
  /** The key to which the host is to bind a JWT. `null`: tokens are not bound to a key. */
  readonly publicKey: () => Promise<string | null>;
  /** The first token signs in. A later one replaces it, and the page shows no break. */
  readonly take: (token: FrameToken) => Promise<Result<null, TokenRefusal>>;
  /** Called when the current token stops working. What it showed has then been dropped; `take` signs in again. */
  readonly onLost: (listener: (why: TokenRefusal) => void) => void;
  /** Drops the token, the connection and all rows. `take` signs in again. */
  readonly signOut: () => Promise<void>;
}
