import type { MessagePort } from 'node:worker_threads';
import { siteOf } from '#commands/handovers/site.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { ClusterApi } from '#service/api/cluster-api.ts';
import { auditRoute } from '#service/audit-route.ts';
import { fileCalls } from '#service/files/file-calls.ts';
import { answerSiteCall } from '#service/handovers/other-sites.ts';
import type { PageLine } from '#service/http/page-line.ts';
import { metricsOf } from '#service/metrics/metrics.ts';
import { linkOver, type ClusterCalls, type Remote, type ServiceCalls } from './calls.ts';
import { listedState } from './cluster-list.ts';
import { greetPage, type ClusterPage } from './cluster-page.ts';
import type { OpenCluster } from './open-cluster.ts';

/** How often a cluster tells the service its state (ms). */
const reportEvery: DurationMs = 500;

/** The cluster's end of its link with the service. */
export function serveCalls(port: MessagePort, open: (service: Remote<ServiceCalls>) => Promise<OpenCluster>): void {
  const service = linkOver<ServiceCalls>(port, () => calls);
  const calls: Promise<ClusterCalls> = open(service).then((cluster) => callsOf(cluster, service));
}

function callsOf(cluster: OpenCluster, service: Remote<ServiceCalls>): ClusterCalls {
  const { holder, webhook } = cluster;
  const api = new ClusterApi(cluster);
  const pages = new Map<number, ClusterPage | null>();
  const report = () => void service.report.asEvent(listedState(holder));
  const reporting = setInterval(report, reportEvery);
  return {
    ...fileCalls(cluster.files),
    start: (url) => cluster.start(url).finally(report),
    stop() {
      clearInterval(reporting);
      return cluster.stop();
    },
    openPage(page, person, build) {
      const line: PageLine = {
        send: (data, kind) => void service.toPage.asEvent(page, data, kind),
        close: (code, reason) => void service.closePage.asEvent(page, code, reason),
      };
      pages.set(page, greetPage(line, build, cluster, person));
    },
    fromPage: (page, data) => pages.get(page)?.receive(data),
    endPage(page) {
      pages.get(page)?.stop();
      pages.delete(page);
    },
    api: (...request) => api.respond(...request),
    metrics: () => metricsOf(cluster.metrics()),
    webhookStatus: () => webhook?.status ?? null,
    async testWebhook(person) {
      if (webhook === null) return;
      auditRoute(holder, person, 'testWebhook', null);
      await webhook.test(person.name);
    },
    auditWall: (person, change) => auditRoute(holder, person, 'manageWalls', change),
    async site(call) {
      const commands = await holder.session?.modules?.get(ActionsModule).commands();
      return commands ? answerSiteCall(siteOf(commands.pipeline), call) : null;
    },
  };
}
