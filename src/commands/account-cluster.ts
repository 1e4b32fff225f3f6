import type { DurationMs } from '#domain/base/time.ts';
import { subject } from '#transport/subject.ts';
import type { Reply, Transport } from '#transport/transport.ts';
import { userInfoReply } from '#wire/user-info.ts';

/** How long a hub has to respond through its leaf node (ms). */
const deadlineMs: DurationMs = 3000;

/**
 * Whether an account's connection leads to one of a cluster's servers. A leaf node that does not share the system account
 * is not among them, but its hub responds through it.
 */
export async function leadsToCluster(transport: Transport, isKnown: (serverId: string) => boolean): Promise<boolean> {
  if (transport.server !== null && isKnown(transport.server.id)) return true;
  const expect = ({ payload }: Reply) => {
    const reply = userInfoReply.read(payload);
    return reply.ok && isKnown(reply.value.server?.id ?? '');
  };
  const answer = await transport.gather(subject('$SYS', 'REQ', 'USER', 'INFO'), '', { deadlineMs, expect });
  return answer.ok && answer.value.replies.some(expect);
}
