import type { DurationMs } from '#domain/base/time.ts';
import type { LinkList } from '#domain/live-subjects/trace-versions.ts';
import { subject } from '#transport/subject.ts';
import type { Family } from '#wire/decoded.ts';
import { gatewayzReply } from '#wire/gatewayz.ts';
import { leafzReply } from '#wire/leafz.ts';
import { routezReply } from '#wire/routez.ts';
import type { PipelineDeps } from '#commands/deps.ts';

const deadlineMs: DurationMs = 2000;

type LinkLists = readonly (readonly LinkList[])[];

/**
 * Asks every server for its routes, gateways and leaf nodes now, because they are polled only while on screen. Waits
 * for more replies until `isEnough` says so, or the deadline has passed.
 */
export async function readLinks(deps: PipelineDeps, isEnough: (lists: LinkLists) => boolean): Promise<LinkLists> {
  const lists: LinkList[][] = [];
  const enough = new AbortController();
  const read = <Reply extends Pick<LinkList, 'server'>>(
    family: Family<Reply>,
    endsOf: (reply: Reply) => LinkList['ends'],
  ) => {
    const list: LinkList[] = [];
    lists.push(list);
    return deps.transport.gather(subject('$SYS', 'REQ', 'SERVER', 'PING', family.name), '', {
      deadlineMs,
      gzip: true,
      enough: enough.signal,
      expect: ({ payload }) => {
        const reply = family.read(payload);
        if (reply.ok) list.push({ server: reply.value.server, ends: endsOf(reply.value) });
        if (isEnough(lists)) enough.abort();
        return false;
      },
    });
  };
  await Promise.all([
    read(routezReply, ({ routes }) => routes.map(({ remoteId, remote }) => ({ id: remoteId, name: remote }))),
    read(gatewayzReply, ({ outbound }) => outbound.map(({ remoteId, cluster }) => ({ id: remoteId, name: cluster }))),
    read(leafzReply, ({ leafs }) => leafs.map(({ remote }) => ({ name: remote }))),
  ]);
  return lists;
}
