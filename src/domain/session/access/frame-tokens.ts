/** Tells a frame's token from the service's other tokens, and lets secret scanners find it. */
export const frameTokenPrefix = 'conclave-frame_';

/** A request with this parameter, which has no value, is judged by its frame token alone. */
export const frameParameter = 'frame';

/** A frame's socket offers this subprotocol, and its token as a second one, because browsers let it set no header. */
export const frameProtocol = 'conclave-frame';

/** Why the service refuses a frame's token. It knows no token of another cluster, or from before its last start. */
export const frameRefusals = ['expired', 'revoked', 'unknown'] as const;
export type FrameRefusal = (typeof frameRefusals)[number];
