import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { AccountId } from '#domain/base/ids.ts';
import { noSchemas, type ProtobufSchemas } from '#domain/messages/protobuf/schemas.ts';
import { ok } from '#lib/result.ts';
import { Serial } from '#lib/serial.ts';
import { type OpHandlers, notAvailable } from '#engine/serving/op-server.ts';
import { type EngineModule, type ModuleContext, editorOf } from '#engine/session/module.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';
import { withStorageTimeout } from '#engine/storage/storage-timeout.ts';

const stored = v.fallback(
  v.object({
    revision: v.number(),
    descriptors: v.string(),
    rules: v.pipe(
      v.array(v.object({ by: v.picklist(['subject', 'header']), match: v.string(), type: v.string() })),
      v.readonly(),
    ),
  }),
  noSchemas,
);

/** An account's id may contain any character, and a document's name is that of a file. */
const kindOf = (account: AccountId) => ({
  name: `protobuf-${sha256(utf8ToBytes(account)).toHex().slice(0, 32)}`,
  version: 1,
});

/** Stores the Protobuf schemas of each account. It never interprets them, so a tenant's schema costs the service no work. */
export class SchemasModule implements EngineModule {
  readonly #serial = new Serial();

  constructor(private readonly context: ModuleContext) {}

  readonly operations: Partial<OpHandlers> = {
    readSchemas: async (account) => ok(await this.#withDocuments((documents) => read(documents, account))),
    saveSchemas: async ({ account, revision, descriptors, rules }, { page }) => {
      if (editorOf(this.context, page) === null) return notAvailable;
      const saved = await this.#withDocuments(async (documents) => {
        if (!this.context.model().accounts.has(account)) return 'notSaved';
        if ((await read(documents, account)).revision !== revision) return 'changed';
        await documents.write(kindOf(account), { revision: revision + 1, descriptors, rules });
        return 'saved';
      });
      return ok(saved ?? 'notSaved');
    },
  };

  /** `null`: the store has failed, or it is uncertain which cluster this is. */
  async #withDocuments<Value>(work: (documents: ClusterDocuments) => Promise<Value>): Promise<Value | null> {
    const documents = this.context.documents();
    if (documents === null) return null;
    return withStorageTimeout(
      this.context.clock,
      this.#serial.run(() => work(documents)).catch(() => null),
    );
  }
}

async function read(documents: ClusterDocuments, account: AccountId): Promise<ProtobufSchemas> {
  return v.parse(stored, await documents.read(kindOf(account)));
}
