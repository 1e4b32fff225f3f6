import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { createCommands } from '#commands/create-commands.ts';
import type { Cancel } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { ClusterTag } from '#domain/session/installation/served-clusters.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { ConsumerTimesModule } from '#engine/modules/consumer-times/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { systemClock } from '#engine/system-clock.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { ClusterSession } from '#service/cluster-session.ts';
import type { StartFailure } from '#service/failure.ts';
import { AwaitedRanges } from '#service/files/awaited-ranges.ts';
import { Downloads } from '#service/files/downloads.ts';
import type { ServiceFiles } from '#service/files/file-calls.ts';
import { ContentLedger, type ContentTotal } from '#service/guard/content-ledger.ts';
import { TenantGuard } from '#service/guard/tenant-guard.ts';
import { noOtherClusters, type OtherClusters } from '#service/handovers/other-sites.ts';
import { ServedHandovers } from '#service/handovers/served-handovers.ts';
import { knownServers } from '#service/known-servers.ts';
import { withActionLog } from '#service/log/action-log.ts';
import { logCluster } from '#service/log/cluster-log.ts';
import { assetMetrics } from '#service/metrics/asset-metrics.ts';
import type { Metric, MetricsInput } from '#service/metrics/metrics.ts';
import { Monitoring } from '#service/monitoring/monitoring.ts';
import { serviceTransport } from '#service/nats/service-transport.ts';
import { fileHistoryStore } from '#service/state/history-store.ts';
import type { LockedFolder } from '#service/state/state-folder.ts';
import { openStores } from '#service/state/state-stores.ts';
import { withFacts, type Terminal } from '#service/terminal.ts';
import type { WebhookSetup } from '#service/webhook/setup.ts';
import { readWebhookState, Webhook } from '#service/webhook/webhook.ts';
import { showHistoryMeanwhile } from './history-meanwhile.ts';
import type { ClusterSetup } from './read-clusters.ts';
import { RememberedAccounts } from './remembered-accounts.ts';

export interface ClusterDeps {
  /** Used by no other cluster. */
  readonly state: Pick<LockedFolder, 'path' | 'fault'>;
  /** `null`: the service has no other cluster. */
  readonly label: string | null;
  readonly build: string;
  readonly contentTotal: ContentTotal;
  readonly webhook: WebhookSetup | null;
  readonly terminal: Terminal;
  /** Omitted: the service has no other cluster. */
  readonly others?: OtherClusters;
}

export interface OpenCluster extends ClusterTag {
  readonly holder: SessionHolder;
  readonly terminal: Terminal;
  readonly webhook: Webhook | null;
  readonly files: ServiceFiles;
  readonly tenantGuard: TenantGuard;
  readonly metrics: () => MetricsInput;
  /** Resolves after the first attempt to sign in. Only a service's single cluster can fail. */
  readonly start: (url: string) => Promise<Result<null, StartFailure>>;
  readonly stop: () => Promise<void>;
}

/** Problems that an outage causes. */
const outageProblems: readonly ConnectProblem['code'][] = ['unreachable', 'noReply', 'connectionLimit', 'unknown'];

/** Creates everything that belongs to one cluster. Connects to nothing yet. */
export async function openCluster(setup: ClusterSetup, deps: ClusterDeps): Promise<OpenCluster> {
  const { id, target, monitors, accounts, streaming } = setup;
  const { state, label, build, terminal } = deps;
  const urls = [...target.signIn.urls, ...monitors.map(({ url }) => url)];
  const servers = await knownServers(state.path, urls, terminal.warn);
  const connectNats = serviceTransport(
    target,
    accounts,
    servers,
    streaming.map((system) => system.target),
  );
  const aboutConnection = withFacts({ event: 'connection' }, terminal);
  const monitoring =
    monitors.length === 0
      ? null
      : new Monitoring({ ...setup, wereReached: servers.wereReached, connectNats, terminal: aboutConnection });
  const clock = { ...systemClock(), processorTime };
  const downloads = await Downloads.open({ folder: join(state.path, 'downloads'), clock, warn: terminal.warn });
  const history = fileHistoryStore(state.path, terminal.warn);
  const stored = await openStores(state.path, terminal.warn);
  const engine: EngineDeps = {
    ...stored.stores,
    audit: withActionLog(stored.stores.audit, terminal, clock),
    isLabelled: true,
    rememberAccounts: (deps) => new RememberedAccounts(deps),
    entry: 'full',
    build,
    clock,
    connectTransport: monitoring?.connect ?? connectNats,
    streaming: streaming.map(({ signIn }) => signIn),
    history,
    stateFault: state.fault,
    sha256: () => createHash('sha256'),
    contentBudget: new ContentLedger(deps.contentTotal, terminal),
    // The default is a tenth of the memory that the model of 10,000 streams takes.
    maxRecordingBytes: 1024 * 1024,
    openHandovers: (context) => new ServedHandovers(context, deps.others ?? noOtherClusters),
    keys: null,
    locks: null,
    commands: () => Promise.resolve(createCommands),
  };
  const session = new ClusterSession(engine, { ...setup, monitoring, terminal, onConnected: () => servers.reached() });
  const { holder } = session;
  const stopLogging = logCluster(session, terminal);
  let listening = '';
  let endWait: Cancel | undefined;
  const webhook =
    deps.webhook &&
    new Webhook(await readWebhookState(state.path, terminal.warn), {
      setup: deps.webhook,
      stateFolder: state.path,
      clock,
      terminal,
      origin: { url: () => listening, tag: { id, label }, targetName: target.name },
      situation: () => session.situation,
      onError: holder.fault,
    });
  return {
    id,
    label,
    colouredLabel: setup.labels?.find(({ cluster }) => cluster === setup.label),
    holder,
    terminal,
    webhook,
    files: { awaited: new AwaitedRanges(clock), downloads },
    tenantGuard: new TenantGuard(clock),
    metrics: () => ({
      view: session.situation.view,
      webhook,
      isStateFailing: state.fault() !== null,
      now: clock.now(),
      ofAssets: (model) => metricsOfAssets(holder, model, setup.maxSeries),
    }),
    async start(url) {
      listening = url;
      const since = clock.now();
      const signedIn = await session.start();
      if (!signedIn.ok) {
        const failure = session.explain(signedIn.error);
        const isOutage = outageProblems.includes(signedIn.error.code);
        if (servers.wereReached && isOutage)
          aboutConnection.warn(`${failure.problem} Trying again until the cluster responds.`);
        else if (label === null && !setup.isAwaited) return err(failure);
        else aboutConnection.explain({ ...failure, next: `${failure.next}\nTrying again until it succeeds.` });
        if (servers.wereReached)
          await showHistoryMeanwhile(holder, history, { since, isRefused: !isOutage }).then(
            (end) => (endWait = end),
            holder.fault,
          );
      }
      webhook?.start();
      return ok(null);
    },
    async stop() {
      stopLogging();
      endWait?.();
      session.stop();
      await Promise.all([webhook?.stop(), history.settled()]);
      await downloads.close();
      await stored.close();
    },
  };
}

function metricsOfAssets({ session }: SessionHolder, model: ClusterModel, maxSeries: number): readonly Metric[] {
  const modules = session?.modules;
  if (!modules || maxSeries === 0) return [];
  const losses = modules.get(DiagnosisModule).losses.values();
  const behind = modules.get(ConsumerTimesModule).behind.book;
  return assetMetrics({ model, balances: modules.get(BalancesModule).book, behind, losses }, maxSeries);
}

function processorTime(): DurationMs {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
