import type { DurationMs } from '#domain/base/time.ts';
import { sendingRefusal, type SubjectRequestArgs } from '#domain/live-subjects/request.ts';
import { headerFault } from '#domain/publishing/publish.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { nativeOf, subjectOf, type ClientMessage } from '#transport/account-client.ts';
import type { LinkMessage } from '#transport/link.ts';
import { openReplyInbox } from '#transport/shared-inbox.ts';
import type { Subject } from '#transport/subject.ts';
import type { Transport, Unsubscribe } from '#transport/transport.ts';
import { clientFailure } from '#commands/account/own-connection.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { Sender } from '#commands/interlock/interlock.ts';
import { accountLink } from './account-link.ts';

interface Destination {
  readonly transport: Transport;
  readonly subject: Subject;
}

/** Where a request or a trace goes, if it may be sent. */
export async function destinationOf(
  deps: PipelineDeps,
  { account, subject: text, headers }: Pick<SubjectRequestArgs, 'account' | 'subject' | 'headers'>,
  signal: AbortSignal,
): Queried<Destination> {
  const transport = await accountLink(deps, account, signal);
  if (!transport.ok) return transport;
  const reason = sendingRefusal(text, headers, transport.value.inbox());
  if (reason !== null) return err({ kind: 'notSent', reason });
  const subject = subjectOf(text);
  const isFaulty = headers.some(([name, value]) => headerFault(name, value) !== null);
  return subject === null || isFaulty ? err({ kind: 'unsendable' }) : ok({ transport: transport.value, subject });
}

interface Sending {
  /** Builds the message from the subject on which its responses are awaited. */
  readonly message: (inbox: Subject) => Omit<ClientMessage, 'subject'> & { readonly reply: Subject | null };
  readonly wait: DurationMs;
  /** Is called with each response, and returns whether that was the last. */
  readonly take: (response: LinkMessage) => boolean;
}

/** Publishes once, and resolves with the last response or when the time is up. */
export async function sendAndListen(
  { clock }: PipelineDeps,
  sender: Sender,
  { transport, subject }: Destination,
  { message, wait, take }: Sending,
): Queried<null> {
  const connected = nativeOf(transport);
  if (!connected.ok) return err({ kind: 'notLive' });
  const { link } = connected.value;
  const undo: Unsubscribe[] = [];
  const ended: Queried<null> = new Promise((end) => {
    const unknown = () => end(err({ kind: 'outcomeUnknown' }));
    const inbox = openReplyInbox(link, () => transport.inbox(), {
      message: (response) => take(response) && end(ok(null)),
      denied: unknown,
    });
    undo.push(
      inbox.close,
      // Newer servers send a trace's reports only where its sender may publish.
      link.onDenied((denied) => (denied === subject || denied === inbox.subject) && end(err({ kind: 'denied' }))),
      link.onEnd(unknown),
      clock.after(wait, () => end(ok(null))),
    );
    const { reply, ...rest } = message(inbox.subject);
    const error = sender.publishOver(transport, connected.value, { subject, ...rest }, reply);
    if (error !== null) end(err(clientFailure(error)));
  });
  return ended.finally(() => undo.forEach((one) => one()));
}
