import { bucketOf } from '#domain/base/bucket-names.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { literal } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';

/** Names the origin, if the bucket is a mirror. */
export function useMirrorRefusal(stream: StreamKey): string | undefined {
  const { t } = useTranslation();
  const origin = useStream(stream)?.mirror?.name;
  return origin === undefined ? undefined : t('buckets:mirror', { origin: literal(bucketOf(origin)?.name ?? origin) });
}
