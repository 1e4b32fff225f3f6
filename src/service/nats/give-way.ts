/** About a hundred small messages, which take a few milliseconds to parse. */
const pieceBytes = 16 * 1024;

/** How long the monitoring connection may keep the thread (ms). */
const maxTurn = 30;

type Pausable = { pause(): unknown; resume(): unknown };
type Receive = (bytes: Uint8Array) => void;

/** Passes on that much in each turn of the event loop. Node itself reads up to 2 MiB of a socket before any other. */
export function givingWay(socket: Pausable, receive: Receive): Receive {
  const pieces: Uint8Array[] = [];
  let passed = 0;
  const pass = () => {
    while (passed < pieceBytes) {
      const piece = pieces.shift();
      if (piece === undefined) return void socket.resume();
      if (passed === 0) setImmediate(nextTurn);
      passed += piece.length;
      receive(piece);
    }
    socket.pause();
  };
  const nextTurn = () => {
    passed = 0;
    pass();
  };
  return (bytes) => {
    for (let at = 0; at < bytes.length; at += pieceBytes) pieces.push(bytes.subarray(at, at + pieceBytes));
    pass();
  };
}

/**
 * For the monitoring connection, which comes first and holds nothing back. It stops reading until the next turn only
 * if it has kept the thread for long, as in a burst of advisories.
 */
export function givingWayLate(socket: Pausable, receive: Receive): Receive {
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
