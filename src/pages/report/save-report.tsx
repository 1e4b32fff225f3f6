import { Download } from 'lucide-react';
import { useState } from 'react';
import type { Readiness } from '#domain/cluster/diagnosis/report/readiness.ts';
import { useIncidentHistory } from '#state/cluster/use-periods.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { formatDay } from '#text/locale.ts';
import { buildReport } from '#text/report/build-report.ts';
import { reportFile, type ReportFormat } from '#text/report/report-file.ts';
import { Button } from '#ui/button.tsx';
import { CheckField } from '#ui/choice-field.tsx';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';

const mediaTypes: Readonly<Record<ReportFormat, string>> = { html: 'text/html', json: 'application/json' };

export function SaveReport({ readiness }: { readonly readiness: Readiness }) {
  const { t } = useTranslation();
  const [replacesNames, setReplacesNames] = useState(false);
  const cluster = useCluster();
  const [servers, streams, incidents] = [useServers(), useStreams(), useIncidentHistory({})];
  const save = (format: ReportFormat) => {
    if (cluster === null) return;
    const sources = { cluster, readiness, servers: servers.rows, streams: streams.rows, incidents: incidents.rows };
    const content = new Blob([reportFile(t, buildReport(t, sources, replacesNames), format)], {
      type: mediaTypes[format],
    });
    const ending = `${formatDay(readiness.asOf)}.${format}`;
    // The file's name must not give the cluster away either.
    if (replacesNames) saveFile(content, `report-${ending}`, null);
    else saveFile(content, `report-${cluster.key}-${ending}`);
  };
  return (
    <>
      <CheckField label={t('report:replace')} checked={replacesNames} onChecked={setReplacesNames} />
      {(['html', 'json'] as const).map((format) => (
        <Button
          key={format}
          disabled={!servers.loaded || !streams.loaded || !incidents.loaded}
          onClick={() => save(format)}
        >
          <Download size={14} aria-hidden />
          {t(`report:save.${format}`)}
        </Button>
      ))}
    </>
  );
}
