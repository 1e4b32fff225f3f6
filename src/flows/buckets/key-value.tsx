import { subjectOfKey } from '#domain/base/bucket-names.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { lifetimeOf } from '#domain/buckets/key-expiry.ts';
import type { HeaderFields } from '#domain/messages/bodies/body-start.ts';
import { formatCount, formatDuration } from '#text/format.ts';
import { Notice } from '#ui/notice.tsx';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { MessageBody } from '#flows/messages/protobuf/message-body.tsx';
import { useBucketLimits } from './use-held-keys.ts';
import type { KeyConflict } from './use-key-write.ts';

export interface KeyPlace {
  readonly stream: StreamKey;
  readonly name: string;
}

interface KeyValueProps extends KeyPlace {
  readonly value: Uint8Array;
  /** Another value, to show how this one differs from it. */
  readonly compared?: { readonly before: Uint8Array; readonly titles: readonly [string, string] } | undefined;
}

const noHeaders: HeaderFields = [];

export function KeyValue({ stream, name, value, compared }: KeyValueProps) {
  const { t } = useTranslation();
  if (value.length === 0 && compared === undefined) return <p className="text-text-2">{t('buckets:keys.empty')}</p>;
  const place = streamPlace(stream);
  return (
    <MessageBody
      account={place.account}
      subject={subjectOfKey(place.name, name)}
      headers={noHeaders}
      body={value}
      compared={compared}
      onDownload={() => saveFile(new Blob([new Uint8Array(value)]), name)}
    />
  );
}

type ConflictProps = KeyPlace & { readonly conflict: KeyConflict };

/** Says that another client was first, and what it wrote. */
export function ConflictView(props: ConflictProps) {
  const { t } = useTranslation();
  const outcome = props.conflict.theirs === null ? 'gone' : 'changed';
  return (
    <div className="flex flex-col gap-2" data-testid="key-conflict">
      <Notice tone="warn" announce title={t(`buckets:keys.conflict.${outcome}`)} />
      <BothValues {...props} />
    </div>
  );
}

/** Another client's value beside the one that was not written. */
export function BothValues({ conflict: { mine, theirs }, ...place }: ConflictProps) {
  const { t } = useTranslation();
  if (theirs === null) return null;
  const titles = [
    t('buckets:keys.conflict.theirs', { revision: formatCount(theirs.revision) }),
    t('buckets:keys.conflict.mine'),
  ] as const;
  return <KeyValue {...place} value={mine} compared={{ before: theirs.value, titles }} />;
}

/** Says when a value that is about to be written will expire, if it will. */
export function Lifetime({ stream, ttl }: { readonly stream: StreamKey; readonly ttl: string | undefined }) {
  const { t } = useTranslation();
  const lifetime = lifetimeOf(ttl, useBucketLimits(stream));
  return (
    lifetime !== null && <p className="text-text-2">{t('buckets:keys.lifetime', { ttl: formatDuration(lifetime) })}</p>
  );
}
