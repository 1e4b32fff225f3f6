import type { MovedChannel, MovedDurable, MoveReport } from '#domain/streaming/move/move.ts';
import { printable } from '#lib/plain-json.ts';
import { literal } from '#text/literal.ts';
import { formatList, formatNumber, joinFacts, withLabel } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { sumOf } from './columns.tsx';
import { describeOwner } from './move-text.ts';

/** A report as it is saved. */
export interface SavedReport {
  readonly report: MoveReport;
  readonly system: string;
  /** By channel: the messages that it has received since its switch. A channel that is missing: unknown. */
  readonly late: ReadonlyMap<string, number>;
  /** RFC 3339. */
  readonly exportedAt: string;
}

export const isProven = ({ channelDigest, streamDigest }: MovedChannel): boolean => channelDigest === streamDigest;

/** Its keys are a format: in snake case, and the same in every language. */
export function reportJson({ report, system, late, exportedAt }: SavedReport): string {
  const channels = report.channels.map((one) => ({
    channel: one.channel,
    stream: one.stream,
    switched_at: one.switchedAt,
    messages: one.messages,
    first_seq: one.firstSeq,
    last_seq: one.lastSeq,
    channel_sha256: one.channelDigest,
    stream_sha256: one.streamDigest,
    byte_limit_dropped: one.isByteLimitDropped === true,
    late_messages: late.get(one.channel) ?? null,
    consumers: one.consumers.map((durable) => ({
      consumer: durable.consumer,
      durable: durable.durable,
      client_id: durable.clientId,
      queue: durable.queue,
      last_sent: durable.lastSent,
      pending: durable.pending,
      pending_sequences: durable.pendingRanges,
    })),
  }));
  const { clusterId, account, skipped, gone = [] } = report;
  const file = {
    system,
    cluster_id: clusterId,
    account,
    exported_at: exportedAt,
    channels,
    skipped,
    ...(gone.length > 0 && { gone }),
  };
  return `${printable(JSON.stringify(file, null, 2))}\n`;
}

/** Has lists and no tables: in a table, renderers disagree on whether a `|` can end a code span. */
export function reportMarkdown(t: Translate, { report, system, late, exportedAt }: SavedReport): string {
  const { channels, skipped, gone = [] } = report;
  const head = [
    withLabel(t('streaming-move:file.system'), code(system)),
    withLabel(t('streaming-move:file.clusterId'), code(report.clusterId)),
    withLabel(t('streaming-move:file.account'), code(report.account)),
    withLabel(t('streaming-move:file.exportedAt'), exportedAt),
    withLabel(t('streaming-move:channels'), formatNumber(channels.length)),
    withLabel(t('streaming-move:column.messages'), formatNumber(sumOf(channels, ({ messages }) => messages))),
    withLabel(t('streaming-move:durables'), formatNumber(sumOf(channels, ({ consumers }) => consumers.length))),
    ...(skipped.length === 0
      ? []
      : [withLabel(t('streaming-move:report.skipped'), formatList(skipped.map(code), 'comma'))]),
  ];
  const blocks = [
    heading(1, t('streaming-move:file.title')),
    bullets(head),
    ...(gone.length === 0 ? [] : [t('streaming-move:report.gone', { channels: formatList(gone.map(code), 'comma') })]),
    t('streaming-move:report.digests'),
    ...channels.flatMap((one) => [heading(2, code(one.channel)), bullets(channelLines(t, one, late.get(one.channel)))]),
  ];
  return blocks.flatMap((block) => [block, '']).join('\n');
}

function channelLines(t: Translate, one: MovedChannel, late: number | undefined): readonly string[] {
  return [
    withLabel(t('streaming-move:column.stream'), code(one.stream)),
    withLabel(t('streaming-move:column.switchedAt'), code(one.switchedAt)),
    withLabel(t('streaming-move:column.messages'), formatNumber(one.messages)),
    withLabel(t('streaming-move:column.sequences'), sequencesOf(one)),
    withLabel(t('streaming-move:file.channelDigest'), code(one.channelDigest)),
    withLabel(t('streaming-move:file.streamDigest'), code(one.streamDigest)),
    withLabel(
      t('streaming-move:column.digests'),
      t(isProven(one) ? 'streaming-move:report.match' : 'streaming-move:report.differ'),
    ),
    withLabel(
      t('streaming-move:file.late'),
      late === undefined ? t('streaming-move:file.unknown') : formatNumber(late),
    ),
    ...(one.isByteLimitDropped === true ? [t('streaming-move:file.unlimited')] : []),
    ...one.consumers.map((durable) => durableLine(t, durable)),
  ];
}

function durableLine(t: Translate, one: MovedDurable): string {
  return joinFacts([
    withLabel(t('streaming-move:column.consumer'), code(one.consumer)),
    withLabel(t('streaming-move:column.durable'), code(one.durable)),
    describeOwner(t, one, code),
    withLabel(t('streaming-move:column.lastSent'), formatNumber(one.lastSent)),
    withLabel(t('streaming-move:column.pending'), formatNumber(one.pending)),
    one.pending === 0 ? '' : withLabel(t('streaming-move:column.pendingRanges'), code(one.pendingRanges)),
  ]);
}

export function sequencesOf({ messages, firstSeq, lastSeq }: MovedChannel): string {
  return messages === 0 ? '–' : `${formatNumber(firstSeq)}–${formatNumber(lastSeq)}`;
}

const heading = (level: number, text: string): string => `${'#'.repeat(level)} ${text}`;
const bullets = (lines: readonly string[]): string => lines.map((line) => `- ${line}`).join('\n');

/** A code span that the text cannot end, so that nothing in it is read as Markdown or HTML. */
function code(text: string): string {
  const shown = literal(text);
  const longest = (shown.match(/`+/gu) ?? []).reduce((longestRun, run) => Math.max(longestRun, run.length), 0);
  const fence = '`'.repeat(longest + 1);
  return longest === 0 && shown !== '' ? `${fence}${shown}${fence}` : `${fence} ${shown} ${fence}`;
}
