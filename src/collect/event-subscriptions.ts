import { anyTail, anyToken, subject, tokens, type Subject, type Wildcard } from '../transport/subject';
import type { Transport, Unsubscribe } from '../transport/transport';
import type { Ingest } from './ingest';

/** What an observer may be allowed where `$JS.EVENT.ADVISORY.>` is not. */
const fallbackSubjects: readonly Subject[] = [
  advisory('DOMAIN', 'LEADER_ELECTED'),
  advisory('STREAM', 'LEADER_ELECTED', anyTail),
  advisory('CONSUMER', 'LEADER_ELECTED', anyTail),
  advisory('STREAM', 'QUORUM_LOST', anyTail),
  advisory('CONSUMER', 'QUORUM_LOST', anyTail),
  advisory('SERVER', 'REMOVED'),
];

/** Alarms of servers. Observers that were set up earlier may not have them: no loss to be told of. */
const alarms: readonly Subject[] = [
  advisory('SERVER', 'OUT_OF_STORAGE'),
  advisory('SERVER', 'META_RESCUE'),
  advisory('API', 'LIMIT_REACHED'),
];

/**
 * What happens to an account's own assets, where the account exports its advisories. Those that come with single messages
 * (`MSG_NAKED`, `MSG_TERMINATED`, `MAX_DELIVERIES`) are left out: servers send them only where somebody listens, and there may be
 * thousands a second.
 */
const imported: readonly Subject[] = [
  ...[
    'CREATED',
    'DELETED',
    'UPDATED',
    'SNAPSHOT_CREATE',
    'SNAPSHOT_COMPLETE',
    'RESTORE_CREATE',
    'RESTORE_COMPLETE',
  ].map((what) => subject(anyToken, '$JS', 'EVENT', 'ADVISORY', 'STREAM', what, anyToken)),
  ...['ADVISORY.CONSUMER.PAUSE', 'ADVISORY.CONSUMER.PINNED', 'ADVISORY.CONSUMER.UNPINNED'].map((what) =>
    subject(anyToken, '$JS', 'EVENT', ...tokens(what), anyToken, anyToken),
  ),
];

/** Subscribes to everything that servers tell unasked. Refusals are reported, not fatal. */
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
    // Told again at every reconnect.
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
