import { formatBytes, formatCount, formatDuration, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts } from '#text/locale.ts';
import type { MessageKey, Translate } from '#text/translator.ts';
import type { ReportDocument } from './report-document.ts';
import { utcText } from './report-names.ts';

export interface ReportTable {
  readonly title: string;
  readonly headers: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** Takes the place of a table without rows. */
  readonly empty: string;
}

const nameText = (name: string | null) => (name === null ? unknownText : literal(name));
const listText = (names: readonly string[]) => formatList(names.map(literal), 'comma');

/** Incidents, versions, topology and placement. */
export function reportTables(
  t: Translate,
  { incidents, servers, links, streams }: ReportDocument,
): readonly ReportTable[] {
  const yesOrNo = (value: boolean | null) => (value === null ? unknownText : t(value ? 'report:yes' : 'report:no'));
  const table = <Row>(
    title: MessageKey,
    rows: readonly Row[] | null,
    columns: readonly (readonly [MessageKey, (row: Row) => string])[],
  ) => ({
    title: t(title),
    headers: columns.map(([header]) => t(header)),
    rows: rows?.map((row) => columns.map(([, cell]) => cell(row))) ?? [],
    empty: t(rows === null ? 'report:unread' : 'report:none'),
  });
  return [
    table('report:table.incidents', incidents, [
      ['trends:period.from', ({ from }) => utcText(from)],
      ['trends:period.to', ({ to }) => (to === null ? t('report:ongoing') : utcText(to))],
      [
        'report:column.incident',
        ({ title, exact }) => joinFacts([title, exact ? '' : t('audit:incident.partlyUnseen')]),
      ],
      ['report:column.affected', ({ affected }) => listText(affected)],
    ]),
    table('shell:nav.servers', servers, [
      [
        'report:column.server',
        ({ name, metaLeader }) => joinFacts([nameText(name), metaLeader ? t('report:metaLeader') : '']),
      ],
      ['report:column.version', ({ version }) => nameText(version)],
      [
        'report:column.place',
        ({ cluster, domain, tags }) => listText([cluster ?? '', domain, ...tags].filter(Boolean)),
      ],
      ['report:column.responding', ({ responding }) => yesOrNo(responding)],
      ['servers:copies', ({ streamReplicas }) => formatCount(streamReplicas)],
      ['servers:leads', ({ streamLeaders }) => formatCount(streamLeaders)],
      ['trends:lane.storage', ({ storageBytes }) => formatBytes(storageBytes)],
      ['trends:lane.memory', ({ memoryBytes }) => formatBytes(memoryBytes)],
      ['report:column.slowConsumers', ({ slowConsumers }) => formatCount(slowConsumers)],
    ]),
    table('shell:nav.topology', links, [
      ['report:column.link', ({ kind }) => t(`report:link.${kind}`)],
      ['shell:nav.servers', ({ from, to }) => `${nameText(from)} – ${nameText(to)}`],
      ['report:column.connected', ({ connected }) => yesOrNo(connected)],
      ['report:column.rtt', ({ rttMs }) => (rttMs === null ? unknownText : formatDuration(rttMs))],
    ]),
    table('shell:nav.placement', streams, [
      ['streams:stream', ({ name }) => nameText(name)],
      ['streams:state', ({ state }) => state],
      ['streams:replicasShort', ({ configuredReplicas }) => formatCount(configuredReplicas)],
      ['trends:consumers.leader', ({ leader }) => nameText(leader)],
      ['shell:nav.servers', (stream) => listText(stream.servers)],
      ['streams:messages', ({ messages }) => formatCount(messages)],
      ['streams:bytes', ({ bytes }) => formatBytes(bytes)],
      ['streams:consumers', ({ consumers }) => formatCount(consumers)],
    ]),
  ];
}
