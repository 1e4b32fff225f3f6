import { compare } from '#domain/base/count.ts';
import { accountInKey, type StreamKey } from '#domain/base/ids.ts';
import type { KeyRow } from '#domain/buckets/buckets.ts';
import { expiryOf } from '#domain/buckets/key-expiry.ts';
import type { Preview } from '#domain/messages/bodies/preview.ts';
import { maxListedValueBytes, useKeyValue } from '#state/buckets/use-key-value.ts';
import { formatAge, formatBytes, formatCount, unknownText } from '#text/format.ts';
import { literalContent } from '#text/literal.ts';
import { formatExact } from '#text/locale.ts';
import type { Column } from '#ui/data-table/column.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { Age } from '#widgets/age.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { PreviewText } from '#widgets/messages/preview-text.tsx';
import { inks } from '#widgets/messages/tree-view.tsx';
import { Name } from '#widgets/name.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { BodyPreview } from '#flows/messages/protobuf/body-preview.tsx';
import type { BucketLimits } from './use-held-keys.ts';

export function keyColumns(t: Translate, stream: StreamKey, limits: BucketLimits): readonly Column<KeyRow>[] {
  const expiry = (row: KeyRow) => expiryOf(row, limits);
  const mayExpire = limits.maxAge !== null || limits.hasKeyTtls;
  const expires: Column<KeyRow> = {
    id: 'expires',
    header: t('buckets:keys.expiresIn'),
    width: '6rem',
    align: 'end',
    compare: (a, b) => (expiry(a) ?? Number.MAX_SAFE_INTEGER) - (expiry(b) ?? Number.MAX_SAFE_INTEGER),
    value: (row) => exportedTime(expiry(row)),
    cell: (row) => {
      const at = expiry(row);
      return at !== null && <TimeLeft until={at + limits.clockShift} />;
    },
  };
  return [
    {
      id: 'key',
      header: t('buckets:keys.key'),
      width: 'minmax(7rem, 1fr)',
      compare: (a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)),
      value: { key: ({ key }) => key, operation: ({ operation }) => operation },
      names: { subject: ({ key }) => key },
      cell: ({ key, operation }) => (
        <Name text={key} among="subject" className={operation === 'put' ? 'type-mono' : 'type-mono text-text-3'} />
      ),
    },
    {
      id: 'value',
      header: t('buckets:keys.value'),
      width: 'minmax(9rem, 3fr)',
      value: null,
      cell: (row) =>
        row.operation !== 'put' ? (
          <span className="text-text-3">{t(`buckets:keys.operation.${row.operation}`)}</span>
        ) : row.size === null || row.size > maxListedValueBytes ? (
          <span className="text-text-3">{formatBytes(row.size)}</span>
        ) : (
          <ListedValue stream={stream} row={row} />
        ),
    },
    {
      id: 'revision',
      header: t('buckets:keys.revision'),
      width: '6rem',
      align: 'end',
      priority: 3,
      first: 'descending',
      compare: (a, b) => compare(a.revision, b.revision),
      value: ({ revision }) => revision,
      cell: ({ revision }) => formatCount(revision),
    },
    {
      id: 'size',
      header: t('buckets:keys.size'),
      width: '6rem',
      align: 'end',
      priority: 3,
      first: 'descending',
      compare: (a, b) => (a.size ?? -1) - (b.size ?? -1),
      value: { bytes: ({ size }) => size },
      cell: ({ size }) => formatBytes(size),
    },
    {
      id: 'changed',
      header: t('buckets:keys.changed'),
      width: '6rem',
      align: 'end',
      priority: mayExpire ? 3 : 1,
      first: 'descending',
      compare: (a, b) => a.at - b.at,
      value: ({ at }) => exportedTime(at),
      cell: ({ at }) => (
        <span className="text-text-2">
          <Age at={at + limits.clockShift} />
        </span>
      ),
    },
    ...(mayExpire ? [expires] : []),
  ];
}

/** `until` is by the page's clock. */
export function TimeLeft({ until }: { readonly until: number }) {
  const left = formatAge(Math.max(until - useNow(), 0));
  return (
    <time dateTime={new Date(until).toISOString()} title={formatExact(until)}>
      {left}
    </time>
  );
}

function ListedValue({ stream, row }: { readonly stream: StreamKey; readonly row: KeyRow }) {
  const { t } = useTranslation();
  const answer = useKeyValue(stream, row);
  if (answer === undefined) return null;
  if (!answer.ok) return <span title={describeQueryFailure(t, answer.error)}>{unknownText}</span>;
  if (answer.value === null) return <span className="text-text-3">{t('buckets:keys.operation.purge')}</span>;
  const { preview, start, subject, size } = answer.value;
  const plain = <ValueText preview={preview} />;
  if (start === undefined) return plain;
  return (
    <BodyPreview account={accountInKey(stream)} {...{ subject, size, start }}>
      {plain}
    </BodyPreview>
  );
}

const jsonStart = /^\s*(?:[[{"]|(?:-?\d+(?:\.\d+)?|true|false|null)\s*$)/;
/** A string, with the colon that makes it a name, or another scalar. */
const jsonToken = /("(?:[^"\\]|\\.)*"?(?:\s*:)?|-?\d[\d.eE+-]*|true|false|null)/;

/** JSON has the colours that it has when it is open. */
function ValueText({ preview }: { readonly preview: Preview }) {
  if (preview.kind !== 'text' || !jsonStart.test(preview.text)) return <PreviewText preview={preview} />;
  const inkOf = (token: string) =>
    token.startsWith('"')
      ? token.endsWith(':')
        ? undefined
        : inks.text
      : /^[tfn]/.test(token)
        ? inks.word
        : inks.number;
  return (
    <bdi className="type-mono text-text-2">
      {preview.text.split(jsonToken).map((part, at) => (
        <span key={at} className={at % 2 === 0 ? undefined : inkOf(part)}>
          {literalContent(at % 2 === 0 ? part.replace(/\s+/g, ' ') : part)}
        </span>
      ))}
      {preview.cut && '…'}
    </bdi>
  );
}
