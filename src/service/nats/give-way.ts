import { freeBytes } from '#service/free-bytes.ts';

/** About a hundred small messages, which take a few milliseconds to parse. */
const pieceBytes = 16 * 1024;

/** How long the monitoring connection may keep the thread (ms). */
const maxTurn = 30;

type Pausable = { pause(): unknown; resume(): unknown };
/** Keeps none of the bytes. Returns how many it has to parse now. */
type Receive = (bytes: Uint8Array) => number;
export type Pass = (bytes: Uint8Array) => void;

/** Passes on that much in each turn of the event loop. Node itself reads up to 2 MiB of a socket before any other. */
export function givingWay(socket: Pausable, receive: Receive): Pass {
  const chunks: Uint8Array[] = [];
  let at = 0;
  let passed = 0;
  const pass = () => {
    while (passed < pieceBytes) {
      const [chunk] = chunks;
      if (chunk === undefined) return void socket.resume();
      const parsed = receive(chunk.subarray(at, (at += pieceBytes)));
      if (at >= chunk.length) {
        at = 0;
        chunks.shift();
        freeBytes(chunk);
      }
      if (passed === 0 && parsed > 0) setImmediate(nextTurn);
      passed += parsed;
    }
    socket.pause();
  };
  const nextTurn = () => {
    passed = 0;
    pass();
  };
  return (bytes) => {
    chunks.push(bytes);
    pass();
  };
}

/**
 * For the monitoring connection, which comes first and holds nothing back. It stops reading until the next turn only
 * if it has kept the thread for long, as in a burst of advisories.
 */
export function givingWayLate(socket: Pausable, receive: Pass): Pass {
  let turnBegan: number | null = null;
  let isPaused = false;
  const nextTurn = () => {
    const wasPaused = isPaused;
    [turnBegan, isPaused] = [null, false];
    if (wasPaused) socket.resume();
  };
  return (bytes) => {
    if (turnBegan === null) setImmediate(nextTurn);
    turnBegan ??= performance.now();
    isPaused ||= performance.now() - turnBegan > maxTurn;
    if (isPaused) socket.pause();
    receive(bytes);
  };
}
