/** Repeats one request and reports each time (ms). A thread of its own, so that the test's other pages do not delay it. */
import { parentPort, workerData } from 'node:worker_threads';
import { WebSocket } from 'ws';

const { url, headers, request, expected } = workerData as {
  url: string;
  headers: Record<string, string>;
  request: Uint8Array;
  expected: string;
};
const socket = new WebSocket(url, { headers });
let sentAt = 0;

function send() {
  sentAt = performance.now();
  socket.send(request);
}

socket.on('open', send).on('message', (data: Buffer) => {
  if (!data.includes(expected)) return;
  parentPort?.postMessage(performance.now() - sentAt);
  // Within a page's rate of requests.
  setTimeout(send, 20);
});
