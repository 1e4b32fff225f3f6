import { requestOwnUser } from '#collect/access/own-user.ts';
import { summary } from '#collect/rounds/requests.ts';
import type { Transport } from '#transport/transport.ts';
import { jszReply } from '#wire/jsz.ts';

/** Whether the servers report to this user themselves, or would if it had the permissions. */
export async function isSystemUser(transport: Transport, signal: AbortSignal): Promise<boolean> {
  const { subject, body, deadlineMs } = summary();
  const reply = await transport.request(subject, body, { deadlineMs, signal });
  if (reply.ok) return jszReply.read(reply.value.payload).ok;
  if (reply.error.code === 'noResponders') return false;
  const own = await requestOwnUser(transport, signal);
  return own.ok && own.value.user.account === '$SYS';
}
