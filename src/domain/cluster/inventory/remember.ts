import { keepIdentity } from '#domain/base/equality.ts';
import type { ServerName, StreamName } from '#domain/base/ids.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { BlockKey, Inventory, RememberedStream } from './inventory.ts';

type RememberedBlock = ReadonlyMap<StreamName, RememberedStream>;
type StreamsByName = ReadonlyMap<StreamName, StreamModel>;

/** The block recorded from each set of rows; recording them again would change nothing. */
const written = new WeakMap<StreamsByName, RememberedBlock>();

/** Whether the block was recorded from these rows, and so adds nothing to them. */
export function isWrittenFrom(rows: StreamsByName, block: RememberedBlock): boolean {
  return written.get(rows) === block;
}

/**
 * Updates the inventory from a model. Records reported streams, keeps those that the model still shows, and drops those
 * that it dropped (only the model decides that: see `isForgotten`). Unchanged parts keep their identity.
 */
export function remember(
  inventory: Inventory,
  shown: ReadonlyMap<BlockKey, { readonly rows: StreamsByName }>,
): Inventory {
  const blocks = new Map<BlockKey, RememberedBlock>();
  for (const [key, { rows }] of shown) {
    const known = inventory.blocks.get(key);
    const block = known && isWrittenFrom(rows, known) ? known : blockOf(rows, known);
    written.set(rows, block);
    if (block.size > 0) blocks.set(key, block);
  }
  const same =
    blocks.size === inventory.blocks.size && [...blocks].every(([key, it]) => it === inventory.blocks.get(key));
  return same ? inventory : { blocks };
}

function blockOf(rows: StreamsByName, known: RememberedBlock | undefined): RememberedBlock {
  const block = new Map<StreamName, RememberedStream>();
  let changed = false;
  for (const stream of rows.values()) {
    const before = known?.get(stream.name);
    const entry = entryOf(stream, before);
    if (!entry) continue;
    changed ||= entry !== before;
    block.set(stream.name, entry);
  }
  return known && !changed && known.size === block.size ? known : block;
}

function entryOf(stream: StreamModel, known: RememberedStream | undefined): RememberedStream | null {
  if (stream.source !== 'reported' || stream.asOf === null)
    return known ?? (stream.asOf === null ? null : fresh(stream));
  if (
    known &&
    known.state === stream.state &&
    known.lastSeen === stream.asOf &&
    known.replicas === stream.configuredReplicas
  )
    return known;
  return fresh(stream, known);
}

function fresh(stream: StreamModel, known?: RememberedStream): RememberedStream | null {
  if (stream.asOf === null) return null;
  const { isVolatile, maxAge } = stream.config ? lifetimeOf(stream.config) : (known ?? {});
  return {
    domain: stream.domain,
    account: stream.account,
    accountName: stream.accountName,
    name: stream.name,
    replicas: stream.configuredReplicas,
    created: stream.created,
    holders: keepIdentity(known?.holders, holdersOf(stream)),
    lastSeen: stream.asOf,
    state: stream.state,
    isVolatile,
    maxAge,
  };
}

function lifetimeOf({
  storage,
  replicas,
  maxAge,
}: ReportedStreamConfig): Pick<RememberedStream, 'isVolatile' | 'maxAge'> {
  return {
    isVolatile: (storage === 'memory' && replicas === 1) || undefined,
    maxAge: maxAge === 'unlimited' ? undefined : maxAge,
  };
}

function holdersOf({ replicas }: StreamModel): readonly ServerName[] {
  const holders: ServerName[] = [];
  for (const { server, role } of replicas) if (server !== null && role !== 'pending') holders.push(server);
  // The copy has no spare room.
  return holders.slice();
}
