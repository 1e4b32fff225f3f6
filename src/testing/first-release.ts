import { readFileSync } from 'node:fs';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { Inventory } from '#domain/cluster/inventory/inventory.ts';
import { isRecord } from '#lib/is-record.ts';

/** A file written by the first release. See the README in that folder. */
export function releasedFile(name: string): Buffer<ArrayBuffer> {
  return readFileSync(new URL(`first-release/${name}`, import.meta.url));
}

export const releasedText = (name: string): string => releasedFile(name).toString('utf8');
export const releasedLines = (name: string): readonly string[] => releasedText(name).trimEnd().split('\n');

interface StoredTableRow<Value> {
  readonly key: IDBValidKey;
  readonly value: Value;
}

const { tables } = JSON.parse(releasedText('indexed-db.json'), revive) as {
  readonly tables: {
    readonly audit: readonly StoredTableRow<AuditEntry & { readonly command: Command }>[];
    readonly inventory: readonly StoredTableRow<{ readonly key: string; readonly block: ReadonlyMap<never, never> }>[];
  };
};

export const releasedAuditLog = tables.audit.map(({ value }) => value);
export const releasedInventory: Inventory = {
  blocks: new Map(tables.inventory.map(({ value: { key, block } }) => [key, block])),
};

/** Revives the two types that JSON cannot represent. */
function revive(_key: string, value: unknown): unknown {
  if (!isRecord(value)) return value;
  if (typeof value['$bigint'] === 'string') return BigInt(value['$bigint']);
  return Array.isArray(value['$map']) ? new Map(value['$map'] as [unknown, unknown][]) : value;
}
