import type { SeenStream } from './plan.ts';

type Seen = Pick<SeenStream, 'settings' | 'messages' | 'firstSeq' | 'firstTime' | 'lastSeq'>;

/**
 * Whether an origin in memory has restarted and taken new messages, under sequences that its mirror has for others. The
 * mirror then seems to have caught up, and never gets those messages. In one stream, a lower sequence is never younger.
 */
export function hasStartedAgain(origin: Seen, mirror: Seen): boolean {
  if (origin.settings['storage'] !== 'memory' || origin.messages === 0) return false;
  if (origin.lastSeq < mirror.lastSeq) return true;
  const isYounger = (origin.firstTime ?? 0) > (mirror.firstTime ?? Infinity);
  return mirror.messages > 0 && origin.firstSeq <= mirror.firstSeq && isYounger;
}
