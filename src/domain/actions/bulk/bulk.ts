import { approximate, type Count } from '#domain/base/count.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';

/** One action, for many streams. */
export type BulkAction =
  | { readonly kind: 'streamStepDown' }
  | { readonly kind: 'streamScale'; readonly replicas: number }
  | { readonly kind: 'streamPeerRemove'; readonly server: ServerName }
  /** Off this server. */
  | { readonly kind: 'streamMove'; readonly server: ServerName }
  | { readonly kind: 'streamPurge' }
  | { readonly kind: 'streamDelete' };

/** Each stream's plan may cost a request, and someone has to read the list. */
export const maxBulkStreams = 500;

export function bulkCommand(action: BulkAction, stream: StreamKey): Command {
  switch (action.kind) {
    case 'streamStepDown':
      return { ...action, stream, preferred: null };
    case 'streamMove':
      return { kind: action.kind, stream, from: action.server };
    case 'streamPurge':
      return { ...action, stream, filter: null, upToSequence: null, keep: null };
    case 'streamScale':
    case 'streamPeerRemove':
    case 'streamDelete':
      return { ...action, stream };
  }
}

/** What must be typed where data is at risk. The count makes a confirmation unfit for another selection. */
export function bulkConfirmation(action: BulkAction, count: number): string | null {
  switch (action.kind) {
    case 'streamStepDown':
    case 'streamMove':
      return null;
    case 'streamScale':
      return action.replicas === 1 ? `R1 ${String(count)}` : null;
    case 'streamPeerRemove':
      return `${action.server} ${String(count)}`;
    case 'streamPurge':
      return `purge ${String(count)}`;
    case 'streamDelete':
      return `delete ${String(count)}`;
  }
}

/** The consequences of many plans, added up. */
export interface BulkTotals {
  readonly replicasAdded: number;
  readonly replicasRemoved: number;
  readonly bytesCopied: number;
  readonly messagesLost: number;
  readonly consumersLost: number;
  /** Streams whose figures are missing, old or incomplete, so that the sums may be too low. */
  readonly uncounted: number;
}

const nothing: BulkTotals = {
  replicasAdded: 0,
  replicasRemoved: 0,
  bytesCopied: 0,
  messagesLost: 0,
  consumersLost: 0,
  uncounted: 0,
};

export function bulkTotals(plans: readonly Pick<Plan, 'effect' | 'removes'>[]): BulkTotals {
  const parts = plans.map((plan) => ({ ...nothing, ...totalsOf(plan) }));
  const sum = (field: keyof BulkTotals) => parts.reduce((total, part) => total + part[field], 0);
  return {
    replicasAdded: sum('replicasAdded'),
    replicasRemoved: sum('replicasRemoved'),
    bytesCopied: sum('bytesCopied'),
    messagesLost: sum('messagesLost'),
    consumersLost: sum('consumersLost'),
    uncounted: sum('uncounted'),
  };
}

function totalsOf({ effect, removes }: Pick<Plan, 'effect' | 'removes'>): Partial<BulkTotals> {
  if (effect.kind === 'copyGoes') return { ...copying(1, effect.bytes), replicasRemoved: 1 };
  if (effect.kind === 'replicasChange') {
    const added = effect.to - effect.from;
    return added > 0 ? copying(added, effect.bytes) : { replicasRemoved: -added };
  }
  if (effect.kind === 'messagesGo')
    return { messagesLost: approximate(removes?.atMost ?? 0), uncounted: Number(removes?.atMost === null) };
  if (effect.kind !== 'streamGoes') return {};
  const { messages, consumers, unseen, moreConsumers = false } = effect;
  return {
    messagesLost: approximate(messages ?? 0),
    consumersLost: consumers ?? 0,
    uncounted: Number(messages === null || removes?.atMost === null || consumers === null || unseen || moreConsumers),
  };
}

function copying(replicas: number, bytes: Count | null): Partial<BulkTotals> {
  return {
    replicasAdded: replicas,
    bytesCopied: replicas * approximate(bytes ?? 0),
    uncounted: Number(bytes === null),
  };
}
