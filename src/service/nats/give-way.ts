/** About a hundred small messages, which take a few milliseconds to parse. */
const pieceBytes = 16 * 1024;

type Receive = (bytes: Uint8Array) => void;

/** Passes on that much in each turn of the event loop. Node itself reads up to 2 MiB of a socket before any other. */
export function givingWay(socket: { pause(): unknown; resume(): unknown }, receive: Receive): Receive {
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
