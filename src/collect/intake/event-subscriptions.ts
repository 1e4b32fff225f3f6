import { anyTail, anyToken, subject, type Subject, type Wildcard } from '#transport/subject.ts';
import type { Transport, Unsubscribe } from '#transport/transport.ts';
import type { Ingest } from './ingest.ts';

/** Narrower subjects that an observer may be allowed when `$JS.EVENT.ADVISORY.>` is denied. */
const fallbackSubjects: readonly Subject[] = [
  advisory('DOMAIN', 'LEADER_ELECTED'),
  advisory('STREAM', 'LEADER_ELECTED', anyTail),
  advisory('CONSUMER', 'LEADER_ELECTED', anyTail),
  advisory('STREAM', 'QUORUM_LOST', anyTail),
  advisory('CONSUMER', 'QUORUM_LOST', anyTail),
  advisory('SERVER', 'REMOVED'),
];

/** Server alarms. Observers set up earlier may lack these permissions, which is not reported as missing. */
const alarms: readonly Subject[] = [
  advisory('SERVER', 'OUT_OF_STORAGE'),
  advisory('SERVER', 'META_RESCUE'),
  advisory('API', 'LIMIT_REACHED'),
];

/** Changes to an account's streams, if it exports its advisories. Those for the timeline: `ClientEventListener`. */
const imported: readonly Subject[] = ['CREATED', 'DELETED', 'UPDATED'].map((what) =>
  subject(anyToken, '$JS', 'EVENT', 'ADVISORY', 'STREAM', what, anyToken),
);

/** Subscribes to all events that servers publish on their own. Denied subscriptions are reported, not fatal. */
export function subscribeToEvents(transport: Transport, take: Ingest, refused: (what: string) => void): Unsubscribe {
  const ends: Unsubscribe[] = [];
  const listen = (on: Subject, onRefused: () => void) => {
    ends.push(
      transport.subscribe(on, {
        message: ({ subject: from, payload, receivedAt }) =>
          void take({ kind: 'event', at: receivedAt, subject: from, payload }, isUrgent(from)),
        refused: onRefused,
      }),
    );
  };
  let narrowed = false;
  for (const what of ['STATSZ', 'SHUTDOWN', 'LAMEDUCK']) {
    listen(subject('$SYS', 'SERVER', anyToken, what), () => refused(`$SYS.SERVER.*.${what}`));
  }
  for (const on of imported) listen(on, () => undefined);
  listen(subject('$JS', 'EVENT', 'ADVISORY', anyTail), () => {
    // The denial is reported again on every reconnect.
    if (narrowed) return;
    narrowed = true;
    for (const on of fallbackSubjects) listen(on, () => refused(on));
    for (const on of alarms) listen(on, () => undefined);
  });
  return () => ends.forEach((end) => end());
}

function isUrgent(from: string): boolean {
  return !from.endsWith('.STATSZ');
}

function advisory(...rest: readonly (string | Wildcard)[]): Subject {
  return subject('$JS', 'EVENT', 'ADVISORY', ...rest);
}
