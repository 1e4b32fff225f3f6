import * as v from 'valibot';
import type { KeyEntry, ObjectList } from '#domain/buckets/buckets.ts';
import type { KeyWriteArgs } from '#domain/account/client-queries.ts';
import { nameOfEntry } from '#domain/buckets/object-entry.ts';
import type { OrphanedChunks } from '#domain/buckets/orphaned-chunks.ts';
import type { Count } from '#domain/base/count.ts';
import { ofAccount } from '#contract/access.ts';
import { byKind, count, serverTime, shape, stream, text } from '#contract/arguments/fields.ts';
import { limited } from '#contract/arguments/reading.ts';
import { mayRemove } from '#contract/command-rights.ts';
import { operation, typed } from '#contract/declare.ts';

const reading = ofAccount('operator', 'messages');
const writing = ofAccount('operator', 'publish');
const purging = ofAccount('operator', 'stream-delete');
const revision = v.nullable(count);
const keyWrites = { put: 'keyPut', delete: 'keyDelete', purge: 'keyPurge' } as const;

export const bucketsContract = {
  /** All retained revisions of a key, newest first. `seen`: changing it makes a page query again. */
  'query:keyHistory': operation({
    access: reading,
    args: v.object({ stream, key: text, seen: v.exactOptional(text) }),
    value: typed<readonly KeyEntry[]>(),
    audit: 'readsOnly',
  }),
  'query:keyWrite': operation({
    access: writing,
    args: shape<KeyWriteArgs>({
      stream,
      key: text,
      seenAt: v.exactOptional(serverTime),
      write: limited(
        byKind<KeyWriteArgs['write']>({
          put: { value: v.instance(Uint8Array), revision, ttl: v.exactOptional(text) },
          delete: { revision },
          purge: { revision },
        }),
        (rights, { kind }) => kind !== 'purge' || mayRemove(rights),
      ),
    }),
    value: typed<{ readonly revision: Count | null }>(),
    audit: {
      entry: ({ stream, key, write }) => ({ kind: keyWrites[write.kind], stream, item: key }),
      end: ({ revision }) => (revision === null ? {} : { tally: { sequences: [revision, revision] } }),
    },
    tenant: { rate: 'changes' },
  }),
  'query:objectList': operation({
    access: reading,
    args: v.object({ stream }),
    value: typed<ObjectList>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  'query:objectDelete': operation({
    access: purging,
    args: v.object({ stream, entry: text, revision, modified: v.exactOptional(text) }),
    value: typed<null>(),
    audit: {
      entry: ({ stream, entry }) => ({ kind: 'objectDelete', stream, item: nameOfEntry(entry) }),
    },
    tenant: { rate: 'changes' },
  }),
  /** What interrupted uploads have left. `null`: unknown, because entries that could not be parsed may refer to chunks. */
  'query:orphanedChunks': operation({
    access: reading,
    args: v.object({ stream }),
    value: typed<OrphanedChunks | null>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  /** Removes those that are old enough, after checking each again. */
  'query:removeOwnerless': operation({
    access: purging,
    args: v.object({ stream }),
    value: typed<{ readonly left: number }>(),
    audit: 'actions',
    tenant: { rate: 'changes' },
  }),
};
