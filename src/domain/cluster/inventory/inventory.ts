import type { AccountId, DomainName, ServerName, StreamName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { StreamState } from '#domain/replies/jsz.ts';

/**
 * Every stream ever reported and not provably gone. An R1 stream on a dead server vanishes from all replies; without
 * the inventory, the list would shrink unnoticed.
 */
export interface Inventory {
  readonly blocks: ReadonlyMap<BlockKey, ReadonlyMap<StreamName, RememberedStream>>;
}

/** Names of all servers that are known to have held a stream. */
export function holdersIn({ blocks }: Inventory): ReadonlySet<ServerName> {
  const names = new Set<ServerName>();
  for (const block of blocks.values())
    for (const { holders } of block.values()) for (const name of holders) names.add(name);
  return names;
}

/** Domain and account, as one key. */
export type BlockKey = string;

export interface RememberedStream {
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly name: StreamName;
  /** The configured replica count, if known. */
  readonly replicas: number | null;
  readonly created: ServerMs | null;
  /** The last known peers. */
  readonly holders: readonly ServerName[];
  /** When a server last reported it. */
  readonly lastSeen: LocalMs;
  readonly state: StreamState | null;
  /** It is in the memory of one server, so its messages are not meant to outlive a restart. */
  readonly isVolatile?: true | undefined;
  readonly maxAge?: DurationMs | undefined;
}

export function emptyInventory(): Inventory {
  return { blocks: new Map() };
}

export function blockKey(domain: DomainName, account: AccountId): BlockKey {
  return `${domain}\n${account}`;
}

export function streamsIn({ blocks }: Inventory): RememberedStream[] {
  return [...blocks.values()].flatMap((block) => [...block.values()]);
}
