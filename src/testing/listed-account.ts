import {
  accountId,
  clusterName,
  consumerName,
  domainName,
  serverId,
  serverName,
  streamName,
} from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { createRules } from '#domain/cluster/diagnosis/rules.ts';
import type { Inventory } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedStream } from '#domain/replies/jsz.ts';
import type { ListedItem } from '#domain/replies/listed.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import { aConsumer, at, peerRow, streamConfig, streamState } from './builders.ts';
import { Replay } from './replay.ts';

type Item = ListedItem<ReportedStream>;

export const missing: Item = { kind: 'missing', holders: [], offline: null };

/** A stream as its leader reports it. */
export function ledBy(leader: string | null, followers: Record<string, Partial<PeerFacts>> = {}, consumers = 0): Item {
  const replicas = Object.entries(followers).map(([name, row]) => peerRow(name, row));
  const group = {
    cluster: clusterName('C'),
    leader: leader === null ? null : serverName(leader),
    replicas,
    raftGroup: null,
    leaderSince: null,
    desired: null,
  };
  const config = streamConfig({ name: 'S', replicas: replicas.length + Number(leader !== null) });
  const state = { ...streamState(100), lastTime: serverMs(0), consumers };
  const detail = {
    name: streamName('S'),
    created: serverMs(1),
    group,
    config,
    state,
    consumers: null,
    mirror: null,
    sources: [],
  };
  return { kind: 'reported', detail, time: null };
}

/** The account `APP` as an ordinary user sees it, on servers `n1` to `n3`. */
export class ListedReplay extends Replay {
  ms = 0;
  up = ['n1', 'n2', 'n3'];

  constructor(hasPings = true, inventory?: Inventory) {
    super(inventory, createRules('account'));
    if (!hasPings) this.up = ['n1'];
    const account = { id: accountId('APP'), name: 'APP', domain: domainName(''), hasPings };
    this.then(0, [{ ...this.#now, what: 'account', account }]);
  }

  get #now() {
    return { kind: 'api', askedAt: at(this.ms), at: at(this.ms) } as const;
  }

  /** Polls every 2 s. `list`: what the API lists, why it fails, or `null` if it is not asked. */
  poll(seconds: number, list: Record<string, Item> | string | null, pages = 1): ClusterModel {
    for (let passed = 0; passed < seconds; passed += 2) {
      this.ms += 2000;
      this.then(this.ms, this.#ping());
      if (list === null) continue;
      if (typeof list !== 'string') this.tell(list);
      this.then(this.ms, [{ ...this.#now, what: 'end', pages, failure: typeof list === 'string' ? list : null }]);
    }
    return this.model;
  }

  tell(streams: Record<string, Item>, askedAgo = 0): void {
    const items = new Map(Object.entries(streams).map(([name, item]) => [streamName(name), item]));
    this.then(this.ms, [{ ...this.#now, askedAt: at(this.ms - askedAgo), what: 'streams', items }]);
  }

  /** The one consumer that a list of the stream `S` has, with the group of this item. */
  tellConsumer(like: Item, name = 'C', total = 1): void {
    const item = like.kind === 'reported' ? { ...like, detail: aConsumer(name, { group: like.detail.group }) } : like;
    const streams = new Map([[streamName('S'), new Map([[consumerName(name), item]])]]);
    this.then(this.ms, [{ ...this.#now, what: 'consumers', streams, totals: new Map([[streamName('S'), total]]) }]);
  }

  #ping(): readonly Observation[] {
    const now = at(this.ms);
    const answered = this.up.map(serverName);
    const common = { version: '2.15.3', cluster: clusterName('C'), domain: domainName(''), tags: [], jetstream: true };
    const round = { id: this.ms, startedAt: now, endedAt: now, answered, responseTimes: new Map(), undecodable: [] };
    return [
      ...answered.map((name): Observation => ({
        kind: 'server',
        at: now,
        server: { ...common, name, id: serverId(`N${name}`), seq: this.ms, time: serverMs(now) },
      })),
      { kind: 'round', round: { ...round, request: 'liveness', interrupted: false } },
    ];
  }
}
