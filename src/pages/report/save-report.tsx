import { Download } from 'lucide-react';
import { useState } from 'react';
import type { Readiness } from '../../domain/cluster/diagnosis/report/readiness';
import { useIncidentHistory } from '../../state/cluster/use-periods';
import { useCluster, useServers } from '../../state/cluster/use-rows';
import { useStreams } from '../../state/cluster/use-streams';
import { formatDay } from '../../text/locale';
import { buildReport } from '../../text/report/build-report';
import { reportFile, type ReportFormat } from '../../text/report/report-file';
import { Button } from '../../ui/button';
import { CheckField } from '../../ui/choice-field';
import { saveFile } from '../../ui/save-file';
import { useTranslation } from '../../ui/translate';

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
