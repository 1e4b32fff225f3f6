import { compare, type Count } from '../domain/base/count';
import type { ServerModel } from '../domain/cluster/model/cluster-model';
import type { JszTotals } from '../domain/replies/jsz';
import type { Column } from '../ui/data-table/column';
import type { Translate } from '../ui/translate';
import { formatBytesParts, formatTallyParts, type FormattedValue } from './format';
import { provenanceLabel } from './provenance';
import { Quantity } from './quantity';

/** The columns of `nats server report jetstream`: each server's local replicas and API requests, as it reports them. */
export function reportColumns(t: Translate): readonly Column<ServerModel>[] {
  const total = (
    id: string,
    header: string,
    read: (totals: JszTotals) => Count,
    priority: 1 | 2 | 3 | 4 = 2,
    reading: (value: Count | null) => FormattedValue = formatTallyParts,
  ): Column<ServerModel> => {
    const valueOf = ({ totals }: ServerModel) => (totals === null ? null : read(totals));
    return {
      id,
      header,
      width: 'minmax(5.5rem, 1fr)',
      align: 'end',
      first: 'descending',
      priority,
      compare: (a, b) => compare(valueOf(a) ?? -1, valueOf(b) ?? -1),
      cell: (server) => {
        const isStale = server.presence.kind !== 'answering';
        const provenance = provenanceLabel(t, { by: server.name, at: server.totalsAt, isStale });
        return (
          <span className={isStale ? 'text-text-3' : undefined}>
            <Quantity reading={reading(valueOf(server))} provenance={provenance} />
          </span>
        );
      },
    };
  };
  return [
    total('streams', t('servers:report.streams'), ({ streams }) => streams),
    total('consumers', t('servers:report.consumers'), ({ consumers }) => consumers, 3),
    total('messages', t('servers:report.messages'), ({ messages }) => messages),
    total('bytes', t('servers:report.bytes'), ({ bytes }) => bytes, 2, formatBytesParts),
    total('memory', t('servers:inMemory'), ({ memory }) => memory, 3, formatBytesParts),
    total('file', t('servers:file'), ({ storage }) => storage, 3, formatBytesParts),
    total('api', t('servers:report.requests'), ({ apiTotal }) => apiTotal, 3),
    total('errors', t('servers:report.errors'), ({ apiErrors }) => apiErrors, 3),
  ];
}
