import { approximate, type Count } from '#domain/base/count.ts';
import type { MessageRate, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { ServerLoad } from '#domain/replies/statsz.ts';
import {
  formatBytesParts,
  formatCount,
  formatDuration,
  formatRateParts,
  unknownText,
  type FormattedValue,
} from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { withUnit } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { provenanceLabel } from '#widgets/provenance.ts';
import { Status } from '#widgets/status.tsx';
import { numberColumn, type NumberColumn, type ServerColumn } from './number-column.tsx';

/** Load is a momentary value, so it is unknown for a server that is not responding. */
function current<Value>(read: (server: ServerModel) => Value | null | undefined) {
  return (server: ServerModel) => (isResponding(server.presence) ? (read(server) ?? null) : null);
}

const at = ({ loadAt }: ServerModel) => loadAt;

/** The columns of `nats server list`. `counted`: the kind of message rate that all servers report. */
export function processColumns(t: Translate, counted: keyof MessageRate): readonly ServerColumn[] {
  const column = (read: (load: ServerLoad) => Count, spec: Omit<NumberColumn, 'read' | 'at'>) =>
    numberColumn(t, { priority: 3, ...spec, at, read: current(({ load }) => load && read(load)) });
  return [
    column(({ connections }) => connections, {
      id: 'connections',
      field: 'connections',
      header: t('servers:connections'),
      width: '7rem',
    }),
    column(({ subscriptions }) => subscriptions, {
      id: 'subscriptions',
      field: 'subscriptions',
      header: t('servers:subscriptions'),
      width: '8.5rem',
      isHidden: true,
    }),
    column(({ slowConsumers }) => slowConsumers, {
      id: 'slow',
      field: 'slow_consumers',
      header: t('servers:slow'),
      width: '9rem',
      priority: 4,
      isOptional: true,
    }),
    rateColumn(t, counted),
    column(({ cpu }) => cpu, {
      id: 'cpu',
      field: 'cpu_percent',
      header: t('servers:cpu'),
      width: '4rem',
      format: formatPercent,
      formatTotal: null,
    }),
    column(({ memory }) => memory, {
      id: 'processMemory',
      field: 'process_memory_bytes',
      header: t('servers:memory'),
      width: '6rem',
      format: formatBytesParts,
    }),
    uptimeColumn(t),
    responseTimeColumn(t),
  ];
}

function formatPercent(percent: Count | null): FormattedValue {
  const value = percent === null ? unknownText : `${formatCount(Math.round(approximate(percent)))}%`;
  return { value, unit: '', exact: value };
}

function rateColumn(t: Translate, counted: keyof MessageRate): ServerColumn {
  const rateOf = (kind: keyof MessageRate) => current(({ messageRate }) => messageRate?.[kind]);
  const format = (rate: Count | null) => formatRateParts(rate === null ? null : approximate(rate), '');
  return {
    ...numberColumn(t, {
      id: 'rate',
      field: 'rate',
      header: t(`servers:rate.${counted}`),
      width: counted === 'all' ? '9.5rem' : '7.25rem',
      priority: 3,
      isOptional: true,
      read: rateOf(counted),
      at,
      format,
      // With routes, a message is counted by every server that it passes.
      formatTotal: counted === 'all' ? null : format,
    }),
    value: {
      client_messages_per_second: rateOf('clients'),
      all_messages_per_second: rateOf('all'),
      load_as_of: current((server) => exportedTime(at(server))),
    },
  };
}

function uptimeColumn(t: Translate): ServerColumn {
  const since = current(({ upSince }) => upSince);
  return {
    id: 'uptime',
    header: t('servers:uptime'),
    width: '6rem',
    align: 'end',
    priority: 3,
    isOptional: true,
    compare: (a, b) => (since(b) ?? Number.MAX_VALUE) - (since(a) ?? Number.MAX_VALUE),
    value: { started: current(({ started }) => exportedTime(started)) },
    cell: (server) => {
      const start = since(server);
      return start === null ? unknownText : <Age at={start} />;
    },
  };
}

function responseTimeColumn(t: Translate): ServerColumn {
  const read = current(({ responseTime }) => responseTime);
  return {
    id: 'response',
    header: t('servers:response.title'),
    width: '8.5rem',
    align: 'end',
    priority: 4,
    isOptional: true,
    first: 'descending',
    compare: (a, b) => (read(a) ?? -1) - (read(b) ?? -1),
    value: { response_time_ms: read },
    cell: (server) => {
      const ms = read(server);
      if (ms === null) return unknownText;
      return <span title={t('servers:response.help')}>{ms < 1 ? withUnit('<1', 'ms') : formatDuration(ms)}</span>;
    },
  };
}

/** The server's own verdict, from HEALTHZ. */
export function healthColumn(t: Translate): ServerColumn {
  const rank = ({ health }: ServerModel) => (health === null ? 1 : health.ok ? 0 : 2);
  return {
    id: 'health',
    header: t('servers:health.column'),
    width: '6.5rem',
    priority: 3,
    isOptional: true,
    first: 'descending',
    compare: (a, b) => rank(a) - rank(b),
    value: { healthy: ({ health }) => health?.ok ?? null, health_as_of: ({ health }) => exportedTime(health?.asOf) },
    cell: ({ name, health }) =>
      health === null ? (
        <span title={t('servers:health.unknown')}>{unknownText}</span>
      ) : (
        <span
          className="flex"
          title={[
            ...health.errors.slice(0, 3).map(({ text }) => shorten(literal(text), 200)),
            provenanceLabel(t, { by: name, at: health.asOf }),
          ].join('\n')}
        >
          <Status mark={health.ok ? 'ok' : 'warn'} word={t(`servers:health.${health.ok ? 'ok' : 'unhealthy'}`)} />
        </span>
      ),
  };
}
