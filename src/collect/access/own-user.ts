import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { UserInfoReply } from '#domain/replies/servers.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { retryOnTimeout } from '#transport/retry-on-timeout.ts';
import { subject } from '#transport/subject.ts';
import type { Reply, Transport, TransportError } from '#transport/transport.ts';
import { userInfoReply, withoutToken } from '#wire/user-info.ts';

export interface OwnUser {
  readonly user: UserInfoReply;
  readonly at: LocalMs;
}

/**
 * How long each attempt waits for our own server's reply after another server's (ms). On 2.10 the first reply is mostly
 * the only one, and under load one in three is another server's. So there are many quick attempts before the patient ones.
 */
const quietTimes: readonly DurationMs[] = [...Array.from({ length: 14 }, () => 20), 300, 1000];

/**
 * Requests the authenticated user and its permissions. Works in every account from 2.10 on. A leaf node that binds the
 * account may respond as well as, or instead of, our server: it reports the right user, but the permissions of its own
 * connection. On 2.10, so may another server of the cluster.
 */
export async function requestOwnUser(
  transport: Pick<Transport, 'gather' | 'server'>,
  signal: AbortSignal,
): Promise<Result<OwnUser, TransportError>> {
  const first = transport.server;
  const read = ({ payload, receivedAt }: Reply) => {
    const decoded = userInfoReply.read(payload);
    if (!decoded.ok) return [];
    // The socket may have closed since the reply.
    const server = transport.server ?? first;
    return [{ user: server?.gotToken ? withoutToken(decoded.value, server.version) : decoded.value, at: receivedAt }];
  };
  const isOwn = ({ user }: OwnUser) => user.server?.id === transport.server?.id;
  const expect = (reply: Reply) => read(reply).some(isOwn);
  let other: OwnUser | undefined;
  for (const quietMs of quietTimes) {
    const answer = await retryOnTimeout((deadlineMs) =>
      transport.gather(subject('$SYS', 'REQ', 'USER', 'INFO'), '', { deadlineMs, signal, quietMs, expect }),
    );
    if (!answer.ok) return answer;
    const responses = answer.value.replies.flatMap(read);
    const own = responses.find(isOwn);
    if (own !== undefined) return ok(own);
    [other] = responses;
    if (other === undefined) break;
  }
  if (other === undefined) return err({ code: 'damaged' });
  return ok({ ...other, user: { ...other.user, permissions: null, expiresIn: null } });
}
