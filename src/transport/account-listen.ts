import { readMessage, type PulledMessage } from './account-client.ts';
import type { ServerLink } from './link.ts';
import { anyTail, anyToken, subject, type Subject } from './subject.ts';

interface SubjectListener {
  /** `read` parses the rest of the message. */
  readonly message: (subject: string, read: () => PulledMessage) => void;
  readonly denied: () => void;
}

/** Parses a subject that a user has typed, with its wildcards. `null`: it is not valid for subscribing. */
export function filterOf(text: string): Subject | null {
  try {
    return subject(...text.split('.').map((token) => (token === '*' ? anyToken : token === '>' ? anyTail : token)));
  } catch {
    return null;
  }
}

/** Subscribes without a queue group, so that no other subscriber gets fewer messages. The link's end unsubscribes. */
export function listen({ native }: ServerLink, on: Subject, listener: SubjectListener): void {
  native?.subscribe(on, {
    callback: (error, message) =>
      error ? listener.denied() : listener.message(message.subject, () => readMessage(message)),
  });
}
