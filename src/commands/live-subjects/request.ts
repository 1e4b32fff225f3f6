import type { AccountQueryFailure } from '#domain/account/queries.ts';
import type { RequestEnding, SubjectRequestArgs } from '#domain/live-subjects/request.ts';
import { matchesStreamSubjects } from '#domain/publishing/publish-subject.ts';
import { err, ok } from '#lib/result.ts';
import { readHeaderBlock } from '#wire/ops/stored-message.ts';
import { isRefusal, type Queried } from '#commands/account/api-request.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { countHarmless, readTarget } from '#commands/publishing/harmless.ts';
import { destinationOf, sendAndListen } from './send.ts';

/** Sends a request once, and takes its first reply. */
export async function request(
  deps: PipelineDeps,
  args: SubjectRequestArgs,
  signal: AbortSignal,
): Queried<RequestEnding> {
  const destination = await destinationOf(deps, args, signal);
  if (!destination.ok) return destination;
  const harm = await harmToStream(deps, args);
  if (harm !== null) return err(harm);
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

/** A stream that listens on the subject stores the request like any other message. */
async function harmToStream(deps: PipelineDeps, args: SubjectRequestArgs): Promise<AccountQueryFailure | null> {
  for (const { key, account, config } of deps.model()?.streams.values() ?? []) {
    if (account !== args.account || !matchesStreamSubjects(config?.subjects ?? [], args.subject)) continue;
    const target = await readTarget(deps, key);
    const harmless = target.ok ? await countHarmless(deps, target.value, [args]) : target;
    if (!harmless.ok && !isRefusal(harmless.error, 'streamNotFound')) return harmless.error;
  }
  return null;
}
