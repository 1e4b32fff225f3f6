import type { StreamName } from '#domain/base/ids.ts';
import type { JetStreamClient, Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { listHead } from '#wire/listed.ts';

/** Of 256 assets each. Guards against a server that never stops paging. */
const maxPages = 1000;

type ListHead = Extract<ReturnType<typeof listHead.read>, { ok: true }>['value'];

/** Polls keep each page as it is, for the recording. */
export const wholePage = {
  read(payload: Uint8Array) {
    const head = listHead.read(payload);
    return head.ok ? ok({ ...head.value, payload, items: [payload], missing: 0 }) : head;
  },
};

/** All pages or none. */
export async function consumerPages(client: JetStreamClient, stream: StreamName): Queried<readonly Uint8Array[]> {
  const listed = await client.list(['CONSUMER', 'LIST', stream], wholePage);
  return listed.ok ? ok(listed.value.items) : listed;
}

export function laterOffsets({ total, limit }: ListHead): readonly number[] {
  const pages = Math.min(Math.ceil(total / limit), maxPages);
  return Array.from({ length: Math.max(pages - 1, 0) }, (_, index) => (index + 1) * limit);
}
