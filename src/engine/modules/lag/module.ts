import { keepIdentity } from '#domain/base/equality.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { lagBoard } from '#domain/cluster/lag/board.ts';
import { gap } from '#domain/cluster/lag/downsample.ts';
import { LagHistory } from '#domain/cluster/lag/history.ts';
import type { LagBoard, LagSeries } from '#domain/cluster/lag/lag-model.ts';
import { readSeries, seriesVersion } from '#domain/cluster/lag/read.ts';
import { lagByServer, type ServerLag } from '#domain/cluster/lag/server-lag.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import type { EngineModule, TopicReaders } from '#engine/session/module.ts';

/** Number of replicas whose history is charted at once. */
const maxChartedReplicas = 5;

/** The cluster's replica lag: its history, and the parts that are on screen. */
export class LagModule implements EngineModule {
  readonly history = new LagHistory();
  readonly topics = new LagView(this.history).topics;

  update(model: ClusterModel): void {
    this.history.observe(model);
  }
}

export class LagView {
  readonly #read = new Map<string, { readonly version: string; readonly series: LagSeries }>();
  #board: { readonly model: ClusterModel; readonly board: LagBoard } | null = null;
  #byServer: { readonly model: ClusterModel; readonly rows: ReadonlyMap<ServerName, ServerLag> } | null = null;

  /** `useOf`: the memory to report, if not that of the whole history. */
  constructor(
    readonly history = new LagHistory(),
    private readonly useOf?: (model: ClusterModel) => LagBoard['use'],
  ) {}

  readonly topics: TopicReaders = {
    lag: (model) => atMostOne(this.board(model)),
    serverLag: (model) => this.byServer(model),
    lagHistory: (model, { stream }) => this.series(model, stream),
  };

  /** Computed on demand, once per model. */
  board(model: ClusterModel): LagBoard {
    if (this.#board?.model === model) return this.#board.board;
    const fresh = lagBoard(model, this.history, this.useOf?.(model));
    const known = this.#board?.board;
    const rows = known ? fresh.rows.map((row, index) => keepIdentity(known.rows[index], row)) : fresh.rows;
    const board = keepIdentity(known, { ...fresh, rows });
    this.#board = { model, board };
    return board;
  }

  /** Computed on demand, once per model. */
  byServer(model: ClusterModel): ReadonlyMap<ServerName, ServerLag> {
    const known = this.#byServer;
    if (known?.model === model) return known.rows;
    const fresh = [...lagByServer(model, this.history)];
    const rows = new Map(fresh.map(([server, row]) => [server, keepIdentity(known?.rows.get(server), row)]));
    this.#byServer = { model, rows };
    return rows;
  }

  /** The lag history of one stream's replicas, or of the worst replicas on the board. */
  series(model: ClusterModel, stream: StreamKey | undefined): ReadonlyMap<string, LagSeries> {
    const wanted = stream === undefined ? this.#worst(model) : replicasOf(model.streams.get(stream));
    const rows = new Map<string, LagSeries>();
    for (const [row, server] of wanted) rows.set(`${row.key}\n${server}`, this.#seriesOf(row, server));
    return rows;
  }

  /** If no replica has lagged, one of them stands for all: its history says when Conclave was looking. */
  #worst(model: ClusterModel): readonly (readonly [StreamModel, ServerName])[] {
    const all = [...model.streams.values()].flatMap(replicasOf);
    const seriesOf = ([{ key }, server]: (typeof all)[number]) => this.history.of(key, server);
    const weightOf = (replica: (typeof all)[number]) => seriesOf(replica)?.score ?? 0;
    const worst = all.filter((replica) => weightOf(replica) > 0 || seriesOf(replica)?.last === gap);
    if (worst.length > 0) return worst.sort((a, b) => weightOf(b) - weightOf(a)).slice(0, maxChartedReplicas);
    const unbroken = all.find((replica) => seriesOf(replica) === undefined);
    return unbroken ? [unbroken] : all.slice(0, 1);
  }

  /** Returns the same object while nothing has changed. */
  #seriesOf(stream: StreamModel, server: ServerName): LagSeries {
    const key = `${stream.key}\n${server}`;
    const version = seriesVersion(this.history, stream, server);
    const known = this.#read.get(key);
    if (known?.version === version) return known.series;
    const series = readSeries(this.history, stream, server);
    if (this.#read.size > 64) this.#read.clear();
    this.#read.set(key, { version, series });
    return series;
  }
}

function replicasOf(stream: StreamModel | undefined): readonly (readonly [StreamModel, ServerName])[] {
  if (!stream || stream.replicas.length < 2) return [];
  return stream.replicas.flatMap(({ server }) => (server === null ? [] : [[stream, server] as const]));
}
