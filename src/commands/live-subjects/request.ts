import type { RequestEnding, SubjectRequestArgs } from '../../domain/live-subjects/request';
import { ok } from '../../lib/result';
import { readHeaderBlock } from '../../wire/ops/stored-message';
import type { Queried } from '../account/api-request';
import type { PipelineDeps } from '../deps';
import { destinationOf, sendAndListen } from './send';

/** Sends a request once, and takes its first reply. */
export async function request(
  deps: PipelineDeps,
  args: SubjectRequestArgs,
  signal: AbortSignal,
): Queried<RequestEnding> {
  const destination = await destinationOf(deps, args, signal);
  if (!destination.ok) return destination;
  const { headers, body, wait } = args;
  const sentAt = deps.clock.now();
  const endings: RequestEnding[] = [];
  const sent = await sendAndListen(deps, destination.value, {
    message: (reply) => ({ headers, body, reply }),
    wait,
    take: ({ noResponders, payload, headerBlock = new Uint8Array() }) => {
      const took = deps.clock.now() - sentAt;
      const read = readHeaderBlock(headerBlock);
      // The body is copied, because a view would take all that the socket has read with it to the page.
      const reply = { headers: read.kind === 'read' ? read.fields : [], body: new Uint8Array(payload) };
      endings.push(noResponders ? { kind: 'noResponders', took } : { kind: 'reply', took, ...reply });
      return true;
    },
  });
  return sent.ok ? ok(endings[0] ?? { kind: 'timeout', took: wait }) : sent;
}
