import type { TopicName } from '#contract/contract.ts';
import type { EngineView } from '#engine/session/engine-view.ts';
import { buildReport } from '#text/report/build-report.ts';
import type { ReportDocument } from '#text/report/report-document.ts';
import type { Translate } from '#text/translator.ts';

/** `null`: the cluster has not been read yet. */
export function reportOfView(t: Translate, view: EngineView | null, replacesNames: boolean): ReportDocument | null {
  const rows = <Topic extends TopicName>(topic: Topic) => [...(view?.rows(topic)?.values() ?? [])];
  const [readiness] = rows('readiness');
  if (view === null || readiness === undefined) return null;
  const incidents = [...rows('incidentRecords'), ...rows('findingRecords')];
  return buildReport(
    t,
    { cluster: view.cluster, readiness, servers: rows('servers'), streams: rows('streams'), incidents },
    replacesNames,
  );
}
