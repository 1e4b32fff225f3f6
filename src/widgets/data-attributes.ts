import { max, type Count } from '#domain/base/count.ts';
import type {
  ConsumerModel,
  MetaGroup,
  MetaPeer,
  ReplicaModel,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { peerMark } from './presence.tsx';

/**
 * A screen's state in machine-readable form. Truthfulness tests read these attributes from the page, not from the model
 * behind it.
 *
 * `data-testid` names the element, `data-state` is its mark (ok, busy, warn, crit, unknown), and `data-as-of` is the
 * time of the data (browser time in ms since 1970; empty or missing if never reported). An unknown number is empty or
 * missing, never 0.
 *
 * Further attributes, by `data-testid`:
 * - `overview-sentence`: streams, unreachable
 * - `meta-leader`: leader (empty if none), leadership
 * - `meta-peer`, `peer-row`: server, role, presence, ghost, entries-behind
 * - `meta-outsider`: server, why
 * - `leadership`: kind, leader, begin, from, to (empty if ongoing)
 * - `server-row`, `server-title`: server, presence, leads, copies
 * - `stream-row`, `stream-title`: account, stream, health, intake, source, leader, messages, last-seq, messages-behind
 * - `copy-row`: server, role, presence, contact, heard (ms since the leader saw it), log, store, entries-behind,
 *   last-entries, messages-behind
 * - `consumer-row`: consumer, stream, leader, pending, drain
 * - `tile`: tile
 * - `chart-lane`: lane. In it, `chart-layer`: value (the current one); `chart-gap`: a time without data
 * - `rate`: value
 * - `recording-since`: since
 * - `finding`: code, phase
 * - `activity`: kind, times
 * - `resilience`: survives
 * - `what-if`: servers (failed), stops, unreachable
 * - `consequence-bar`: servers (selected), stops
 * - `what-if-consumer`: stream, consumer, fate
 * - `stopping-set`: servers, streams, single
 * - `outcome`: state only (verified, notVerified, failed, aborted, or why the engine did not respond)
 */
export type DataAttributes = Readonly<Record<`data-${string}`, string | number | null>>;

export function serverAttributes(server: ServerModel): DataAttributes {
  return {
    'data-server': server.name,
    'data-state': server.mark,
    'data-presence': server.presence.kind,
    'data-leads': server.leads,
    'data-copies': server.replicaCount,
    'data-as-of': server.lastSeen,
  };
}

export function streamAttributes(stream: StreamModel): DataAttributes {
  return {
    'data-account': stream.accountName,
    'data-stream': stream.name,
    'data-state': stream.mark,
    'data-health': stream.health,
    'data-intake': stream.intake,
    'data-source': stream.source,
    'data-leader': leaderOf(stream),
    'data-messages': stream.state === null ? '' : String(stream.state.messages),
    'data-last-seq': stream.state === null ? '' : String(stream.state.lastSeq),
    'data-messages-behind': furthestBehind(stream),
    'data-as-of': stream.asOf,
  };
}

/** Returns the highest replica lag in messages; empty while any replica's lag is unknown. */
function furthestBehind({ replicas }: StreamModel): string {
  let maxLag: Count = 0;
  for (const { store, role } of replicas) {
    if (store.kind === 'behind') maxLag = max(maxLag, store.messages);
    else if (store.kind !== 'leader' && store.kind !== 'complete' && role !== 'single') return '';
  }
  return String(maxLag);
}

export function replicaAttributes({
  server,
  mark,
  role,
  presence,
  contact,
  log,
  store,
  asOf,
}: ReplicaModel): DataAttributes {
  return {
    'data-server': server,
    'data-state': mark,
    'data-role': role,
    'data-presence': presence.kind,
    'data-contact': contact.kind,
    'data-heard': 'age' in contact ? Math.round(contact.age) : null,
    'data-log': log.kind,
    'data-store': store.kind,
    'data-entries-behind': log.kind === 'behind' ? String(log.entries) : null,
    'data-last-entries': log.kind === 'unknown' && log.lastEntries !== null ? String(log.lastEntries) : null,
    'data-messages-behind': store.kind === 'behind' || store.kind === 'atMost' ? String(store.messages) : null,
    'data-as-of': asOf,
  };
}

export function peerAttributes(
  { server, mark, role, presence, log, ghost }: MetaPeer,
  asOf: MetaGroup['asOf'],
): DataAttributes {
  return {
    'data-server': server ?? '',
    'data-state': peerMark({ mark, presence }),
    'data-role': role,
    'data-presence': presence.kind,
    'data-ghost': String(ghost),
    'data-entries-behind': log.kind === 'behind' ? String(log.entries) : null,
    'data-as-of': asOf,
  };
}

export function consumerAttributes(consumer: ConsumerModel): DataAttributes {
  return {
    'data-consumer': consumer.name,
    'data-state': consumer.mark,
    'data-leader': leaderOf(consumer),
    'data-pending': consumer.pending === null ? '' : String(consumer.pending),
    'data-as-of': consumer.asOf,
  };
}

/** Returns the server that reports itself as leader; empty if none does. */
export function leaderOf({ group: { leadership } }: Pick<StreamModel | ConsumerModel, 'group'>): string {
  return leadership.kind === 'led' ? leadership.by : '';
}
