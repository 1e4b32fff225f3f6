import type { RequestEnding, SubjectRequestArgs } from '#domain/live-subjects/request.ts';
import { matchesStreamSubjects } from '#domain/publishing/publish-subject.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { readHeaderBlock } from '#domain/messages/reading/header-block.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { admit, admitTo } from '#commands/interlock/interlock.ts';
import { countHarmless } from '#commands/publishing/harmless.ts';
import { nullIf } from '#commands/stream-client.ts';
import { destinationOf, sendAndListen } from './send.ts';

/** Sends a request once, and takes its first reply. */
export async function request(
  deps: PipelineDeps,
  args: SubjectRequestArgs,
  signal: AbortSignal,
): Queried<RequestEnding> {
  const destination = await destinationOf(deps, args, signal);
  if (!destination.ok) return destination;
  const admitted = await admit(deps, [], () => checkStreams(deps, args));
  if (!admitted.ok) return admitted;
  const { headers, body, wait } = args;
  const sentAt = deps.clock.now();
  const endings: RequestEnding[] = [];
  const sent = await sendAndListen(deps, admitted.value.sender, destination.value, {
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

/** A stream that listens on the subject stores the request like any other message. */
async function checkStreams(deps: PipelineDeps, args: SubjectRequestArgs): Queried<null> {
  for (const { key, account, config } of deps.model()?.streams.values() ?? []) {
    if (account !== args.account || !matchesStreamSubjects(config?.subjects ?? [], args.subject)) continue;
    const harmless = await admitTo(deps, { stream: key }, (target) => countHarmless(deps, target, [args]));
    const checked = nullIf(harmless, 'streamNotFound');
    if (!checked.ok) return checked;
  }
  return ok(null);
}
