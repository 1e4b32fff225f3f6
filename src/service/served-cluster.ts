import type { MessagePort, Worker } from 'node:worker_threads';
import type { WebSocket } from 'ws';
import { may } from '#contract/contract.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { Person } from '#domain/session/access/roles.ts';
import type { ClusterTag, ListedCluster } from '#domain/session/installation/served-clusters.ts';
import { linkOver, type ClusterCalls, type Remote, type ServiceCalls } from './clusters/calls.ts';
import { unknownState, type ListedState } from './clusters/cluster-list.ts';
import { AccountSockets } from './http/account-sockets.ts';
import { lineOver, type PageLine } from './http/page-line.ts';
import { metricsOf, type ClusterMetrics } from './metrics/metrics.ts';
import type { ClusterConfig } from './settings.ts';
import type { LockedFolder } from './state/state-folder.ts';
import type { Terminal } from './terminal.ts';

/** The state of a cluster whose thread is silent for this long is unknown (ms). Prometheus gives a scrape 10 s. */
export const maxSilence: DurationMs = 8000;

export interface ServedClusterDeps extends ClusterTag, ClusterConfig {
  readonly state: Pick<LockedFolder, 'requireLock' | 'fault' | 'noteFault'>;
  readonly labelInRoles: string;
  readonly terminal: Terminal;
  readonly fault: (error: unknown) => void;
  /** Another of the service's clusters, by its id. */
  readonly sibling: (id: string) => ServedCluster | undefined;
}

/** The ids of the clusters in which a page's person may start a handover. */
type HandoverReach = () => Promise<readonly string[]>;

/** The service's end of its link with one cluster. Clusters share no connection, poll or stored data. */
export class ServedCluster implements ClusterTag {
  readonly id: string;
  readonly label: string | null;
  readonly colouredLabel: ClusterTag['colouredLabel'];
  /** Its label, also if the service has no other cluster. */
  readonly labelInRoles: string;
  /** The origins that may frame its `embed.html`. */
  readonly frameOrigins: readonly string[];
  /** Its `accountPrefix` leads every account to the same API, so it can have no tenants. */
  readonly hasSharedPrefix: boolean;
  readonly calls: Remote<ClusterCalls>;
  readonly #fault: ServedClusterDeps['fault'];
  readonly #pages = new Map<number, PageLine>();
  readonly #reaches = new Map<number, { readonly person: string; readonly reach: HandoverReach }>();
  readonly #tenantSockets = new Map<AccountId, AccountSockets>();
  #lastPage = 0;
  #reported: { readonly state: ListedState; readonly at: number } | null = null;

  constructor(
    port: MessagePort | Worker,
    { id, label, labels, labelInRoles, frameOrigins, settings, state, terminal, fault, sibling }: ServedClusterDeps,
  ) {
    this.id = id;
    this.label = label;
    this.colouredLabel = labels?.find(({ cluster }) => cluster === labelInRoles);
    this.labelInRoles = labelInRoles;
    this.frameOrigins = frameOrigins;
    this.hasSharedPrefix = !settings.accountPrefix.includes('{account}');
    this.#fault = fault;
    const own: ServiceCalls = {
      ...terminal,
      toPage: (page, data, kind) => this.#pages.get(page)?.send(data, kind),
      closePage: (page, code, reason) => this.#pages.get(page)?.close(code, reason),
      report: (listed) => void (this.#reported = { state: listed, at: performance.now() }),
      requireLock: state.requireLock,
      diskFault: state.fault,
      noteDiskFault: state.noteFault,
      otherClustersOf: async (name) => {
        const page = [...this.#reaches.values()].findLast(({ person }) => person === name);
        return ((await page?.reach()) ?? []).filter((other) => other !== id);
      },
      callOtherCluster: async (other, call) => (await sibling(other)?.calls.site(call)) ?? null,
    };
    this.calls = linkOver(port, () => own);
  }

  listed(): ListedCluster {
    const { id, label, colouredLabel } = this;
    const { state, at } = this.#reported ?? { state: { name: null, key: null, ...unknownState }, at: 0 };
    return {
      id,
      label: label ?? id,
      colouredLabel,
      ...state,
      ...(performance.now() - at > maxSilence && unknownState),
    };
  }

  async metrics(): Promise<ClusterMetrics> {
    let timer: NodeJS.Timeout | undefined;
    const silent = new Promise<null>((resolve) => (timer = setTimeout(() => resolve(null), maxSilence)));
    const metrics = await Promise.race([this.calls.metrics(), silent]).finally(() => clearTimeout(timer));
    return {
      context: this.label,
      metrics: metrics ?? metricsOf({ view: null, webhook: null, now: localMs(Date.now()) }),
    };
  }

  /** Serves an admitted page. Closing it stops its requests and jobs, whether or not the page ever confirms. */
  servePage(socket: WebSocket, build: string | null, person: Person, reach: HandoverReach): PageLine['close'] {
    const page = (this.#lastPage += 1);
    const listener = {
      receive: (data: unknown) => this.calls.fromPage(page, data).catch(this.#fault),
      end: () => {
        this.#reaches.delete(page);
        if (this.#pages.delete(page)) this.calls.endPage(page).catch(this.#fault);
      },
    };
    const line = lineOver(socket, person, listener, person.account && this.#socketsOf(person.account));
    this.#pages.set(page, line);
    if (may(person, 'startHandover')) this.#reaches.set(page, { person: person.name, reach });
    this.calls.openPage(page, person, build).catch(this.#fault);
    return line.close;
  }

  #socketsOf(account: AccountId): AccountSockets {
    const sockets = this.#tenantSockets.getOrInsertComputed(account, () => new AccountSockets());
    return sockets;
  }
}

export type ServedClusters = readonly [ServedCluster, ...ServedCluster[]];
