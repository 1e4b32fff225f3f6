import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { WebhookMessage } from '#service/webhook/message.ts';

export interface ReceivedRequest {
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: WebhookMessage;
  /** `null`: it got no response. */
  readonly status: number | null;
}

/** Receives webhook messages on loopback. Its URL contains `secret`. */
export async function startReceiver() {
  const requests: ReceivedRequest[] = [];
  /** The statuses of the next responses. After those, `usual`. */
  const responses = { next: [] as (number | null)[], usual: 200, headers: {} };
  const server = createServer((request, response) => {
    void request.toArray().then((chunks) => {
      const [status = responses.usual] = responses.next.splice(0, 1);
      const body = JSON.parse(Buffer.concat(chunks as Buffer[]).toString()) as WebhookMessage;
      requests.push({ path: request.url ?? '', headers: request.headers, body, status });
      if (status !== null) response.writeHead(status, { Location: '/elsewhere', ...responses.headers }).end();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const secret = 'T0-s3cr3t-path';
  return {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/${secret}`,
    secret,
    requests,
    responses,
    accepted: () => requests.filter(({ status }) => status === 200).map(({ body }) => body),
    close: () =>
      new Promise<void>((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
