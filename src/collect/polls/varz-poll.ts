import type { VarzReply } from '#domain/replies/servers.ts';
import { subject } from '#transport/subject.ts';
import { varzReply } from '#wire/varz.ts';
import { deadlineOf, mayAskServers, type ScreenPollDeps } from './screen-poll.ts';

const tokens = ['$SYS', 'REQ', 'SERVER', 'PING', 'VARZ'];

/**
 * Makes a poll of every server's VARZ. It waits until the deadline, because two servers may respond under one name. A
 * denied request is not repeated.
 */
export function varzPoll(deps: ScreenPollDeps): () => Promise<readonly VarzReply[] | null> {
  let isDenied = false;
  return async () => {
    if (isDenied || !mayAskServers(deps.rights(), tokens)) return null;
    const gathered = await deps.transport.gather(subject(...tokens), '', { deadlineMs: deadlineOf(deps), gzip: true });
    if (!gathered.ok) {
      isDenied = gathered.error.code === 'denied';
      return null;
    }
    const replies = gathered.value.replies.map(({ payload }) => varzReply.read(payload));
    return replies.flatMap((reply) => (reply.ok ? [reply.value] : []));
  };
}
