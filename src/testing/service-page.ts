import { once } from 'node:events';
import { WebSocket } from 'ws';
import type { TopicName, Topics } from '#contract/contract.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { Codec } from '#engine/codec.ts';
import type { FromEngine, TopicFilter } from '#engine/protocol.ts';

/** A page's socket to a running service. Rejects if it is refused. `atEnd` gets the function that closes it. */
export async function openServicePage(
  url: string,
  headers: Readonly<Record<string, string>>,
  atEnd: (close: () => void) => void,
) {
  const socket = new WebSocket(url, { headers, origin: new URL(url).origin });
  atEnd(() => socket.terminate());
  const codec = new Codec();
  const watches: Map<number, unknown>[] = [];
  const responses: ((message: unknown) => void)[] = [];
  const hello = new Promise<Person | undefined>((resolve) => {
    socket.on('message', (data: Buffer, isBinary) => {
      const message = (isBinary ? codec.decode(data) : JSON.parse(data.toString())) as FromEngine;
      if (message.type === 'hello') resolve(message.person);
      if (message.type === 'res') responses[message.id - 1]!(message);
      if (message.type !== 'patch') return;
      const rows = watches[message.watch - 1]!;
      if (message.seq === 1) rows.clear();
      for (const handle of message.gone) rows.delete(handle);
      for (const { handle, row } of message.rows) rows.set(handle, row);
      socket.send(codec.encode({ type: 'credit', n: 1 }));
    });
  });
  await once(socket, 'open');
  return {
    person: await hello,
    /** Resolves with the service's response, whether it has a `value` or an `error`. */
    request: (op: string, args: unknown) =>
      new Promise((resolve) => socket.send(codec.encode({ type: 'req', id: responses.push(resolve), op, args }))),
    /** Returns a function that gives the current rows. */
    watch<Name extends TopicName>(topic: Name, filter: TopicFilter = {}) {
      const rows = new Map<number, Topics[Name]>();
      socket.send(codec.encode({ type: 'watch', id: watches.push(rows), topic, filter }));
      return () => [...rows.values()];
    },
  };
}
