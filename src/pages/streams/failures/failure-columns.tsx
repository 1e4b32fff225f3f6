import { streamPlace, consumerPlace } from '#domain/base/ids.ts';
import type { FailurePreview } from '#domain/failures/listing.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount, unknownText } from '#text/format.ts';
import { paths } from '#text/paths.ts';
import type { Translate } from '#text/translator.ts';
import { Button } from '#ui/button.tsx';
import type { Column } from '#ui/data-table/column.ts';
import type { NameKind } from '#ui/names/name-scope.tsx';
import { When } from '#widgets/activity/when.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { failureStatus, describeReason, describeHandling } from '#widgets/failure-text.ts';
import { PreviewText } from '#widgets/messages/preview-text.tsx';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
/** A listed message, with its contents once they have been read. */
export interface FailureRow {
  readonly message: TrackedMessage;
  readonly contents: FailurePreview | undefined;
}

interface FailureColumnChoice {
  readonly hasConsumer: boolean;
  /** The messages of a replay have not failed. */
  readonly hasFailure: boolean;
  /** `null`: this page may not read messages. */
  readonly onRead: ((message: TrackedMessage) => void) | null;
}

export function failureColumns(
  t: Translate,
  { hasConsumer, hasFailure, onRead }: FailureColumnChoice,
): readonly Column<FailureRow>[] {
  return [
    {
      id: 'state',
      header: t('streams:state'),
      width: '7.5rem',
      cell: ({ message }) => <Status {...failureStatus(t, message)} />,
      value: ({ message }) => message.state,
    },
    {
      id: 'sequence',
      header: t('failures:sequence'),
      width: 'minmax(5.5rem, max-content)',
      align: 'end',
      ...(onRead !== null && { priority: 3 }),
      cell: ({ message }) => <span className="type-mono">{formatCount(message.sequence)}</span>,
      value: ({ message }) => message.sequence,
    },
    ...(hasConsumer && hasFailure ? [consumerColumn(t)] : []),
    ...(onRead === null ? [] : contentColumns(t)),
    ...(hasFailure ? historyColumns(t) : []),
    noteColumn(t),
    ...(onRead === null ? [] : [readColumn(t, onRead)]),
  ];
}

function consumerColumn(t: Translate): Column<FailureRow> {
  return {
    id: 'consumer',
    header: t('failures:by.consumer'),
    width: 'minmax(8rem, 3fr)',
    priority: 2,
    names: { other: ({ message }) => placeText(message) },
    cell: ({ message }) => <PlaceLink stream={message.stream} consumer={message.consumer} among="other" />,
    value: {
      account: ({ message }) => message.account,
      stream: ({ message }) => streamPlace(message.stream).name,
      consumer: ({ message }) => message.consumer && consumerPlace(message.consumer).name,
    },
  };
}

type FailurePlace = Pick<TrackedMessage, 'stream' | 'consumer'>;

function placeText({ stream, consumer }: FailurePlace): string {
  return [streamPlace(stream).name, ...(consumer === null ? [] : [consumerPlace(consumer).name])].join(' / ');
}

/** Leads to a consumer, or to the stream if there is none. */
export function PlaceLink({ stream, consumer, among }: FailurePlace & { readonly among?: NameKind }) {
  const cluster = useClusterKey();
  const nameOf = useAccountNames();
  const place = streamPlace(stream);
  const name = consumer && consumerPlace(consumer).name;
  const path = placeText({ stream, consumer });
  return (
    <a
      href={name === null ? paths.stream(cluster, place) : paths.consumer(cluster, place, name)}
      className="inline-flex max-w-full min-w-0 py-1 hover:underline"
    >
      <Name text={path} among={among} full={`${nameOf(place.account)} / ${path}`} />
    </a>
  );
}

function contentColumns(t: Translate): readonly Column<FailureRow>[] {
  return [
    {
      id: 'subject',
      header: t('messages:subject'),
      width: 'minmax(7rem, 3fr)',
      names: { subject: ({ contents }) => contents?.subject ?? null },
      cell: ({ contents }) =>
        contents ? <Name text={contents.subject} among="subject" className="type-mono" /> : unknownText,
      value: ({ contents }) => contents?.subject ?? null,
    },
    {
      id: 'preview',
      header: t('messages:preview'),
      width: 'minmax(7rem, 4fr)',
      priority: 3,
      cell: ({ contents }) => contents && <Contents {...contents} />,
      value: ({ contents }) => (contents?.preview.kind === 'text' ? contents.preview.text : null),
    },
  ];
}

function Contents({ account, subject, size, start, preview }: FailurePreview) {
  const { BodyPreview } = useFlows();
  const plain = <PreviewText preview={preview} />;
  return start && BodyPreview ? <BodyPreview {...{ account, subject, size, start }}>{plain}</BodyPreview> : plain;
}

const text = (words: string) => <bdi title={words}>{words}</bdi>;

function historyColumns(t: Translate): readonly Column<FailureRow>[] {
  return [
    {
      id: 'reason',
      header: t('failures:by.reason'),
      width: 'minmax(9rem, 4fr)',
      priority: 2,
      cell: ({ message }) => text(describeReason(t, message)),
      value: { event: ({ message }) => message.event, reason: ({ message }) => message.why },
    },
    {
      id: 'time',
      header: t('failures:time'),
      width: '6rem',
      priority: 3,
      isOptional: true,
      cell: ({ message }) => <When at={message.at} />,
      value: ({ message }) => exportedTime(message.at),
    },
    {
      id: 'deliveries',
      header: t('failures:deliveries'),
      width: '6.5rem',
      align: 'end',
      priority: 3,
      isOptional: true,
      cell: ({ message }) => formatCount(message.deliveries),
      value: ({ message }) => message.deliveries,
    },
  ];
}

function noteColumn(t: Translate): Column<FailureRow> {
  return {
    id: 'note',
    header: t('failures:handling'),
    width: 'minmax(6rem, 3fr)',
    priority: 3,
    cell: ({ message }) => text(describeHandling(t, message)),
    value: {
      outcome: ({ message }) => message.attempt?.outcome ?? null,
      kept_sequence: ({ message }) => message.kept,
      not_caught: ({ message }) => message.isMissed,
    },
  };
}

function readColumn(t: Translate, onRead: (message: TrackedMessage) => void): Column<FailureRow> {
  return {
    id: 'read',
    header: t('messages:message'),
    width: '5rem',
    align: 'end',
    value: null,
    cell: ({ message }) => (
      <Button
        size="small"
        aria-label={t('failures:readOne', { sequence: formatCount(message.sequence) })}
        onClick={() => onRead(message)}
      >
        {t('failures:read')}
      </Button>
    ),
  };
}
