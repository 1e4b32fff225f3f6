import { compare, type Count } from '#domain/base/count.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { sumOverServers } from '#domain/cluster/model/server-sum.ts';
import { formatTallyParts, type FormattedValue } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { Translate } from '#ui/translate.ts';
import { provenanceLabel } from '#widgets/provenance.ts';
import { Quantity } from '#widgets/quantity.tsx';

export type ServerColumn = Column<ServerModel>;

export interface NumberColumn extends Pick<
  ServerColumn,
  'id' | 'header' | 'width' | 'priority' | 'isOptional' | 'isHidden'
> {
  /** The key in exports. */
  readonly field: string;
  readonly read: (server: ServerModel) => Count | null;
  /** When the server reported the number. */
  readonly at: (server: ServerModel) => LocalMs | null;
  readonly format?: (value: Count | null) => FormattedValue;
  /** The format of the total, if it differs. `null`: a sum would mean nothing. */
  readonly formatTotal?: ((value: Count | null) => FormattedValue) | null;
  /** Explains the total, on hover. */
  readonly totalNote?: string;
}

/** A number that each server reports: sortable, with its source on hover, and summed up in the last row. */
export function numberColumn(t: Translate, spec: NumberColumn): ServerColumn {
  const { field, read, at, format = formatTallyParts, formatTotal = format, totalNote = '', ...column } = spec;
  return {
    ...column,
    align: 'end',
    first: 'descending',
    compare: (a, b) => compare(read(a) ?? -1, read(b) ?? -1),
    value: { [field]: read },
    cell: (server) => {
      const value = read(server);
      const isStale = !isResponding(server.presence);
      const provenance = provenanceLabel(t, { by: server.name, at: value === null ? null : at(server), isStale });
      return (
        <span className={isStale || value === 0 ? 'text-text-3' : undefined}>
          <Quantity reading={format(value)} provenance={provenance} />
        </span>
      );
    },
    ...(formatTotal !== null && { total: (servers) => total(t, servers, read, formatTotal, totalNote) }),
  };
}

/** A sum that lacks a server is marked as a lower bound. */
function total(
  t: Translate,
  servers: readonly ServerModel[],
  read: NumberColumn['read'],
  format: (value: Count | null) => FormattedValue,
  note: string,
) {
  const { value, counted } = sumOverServers(servers, read);
  const reading = format(value);
  if (value === null || counted === servers.length) return <Quantity reading={reading} provenance={note} />;
  return (
    <Quantity
      reading={{ ...reading, value: `≥ ${reading.value}` }}
      provenance={joinFacts([t('servers:total.partial', { have: counted, of: servers.length }), note])}
    />
  );
}
