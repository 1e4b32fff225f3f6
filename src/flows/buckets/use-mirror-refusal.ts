import { bucketOf } from '../../domain/base/bucket-names';
import type { StreamKey } from '../../domain/base/ids';
import { useStream } from '../../state/cluster/use-streams';
import { literal } from '../../text/literal';
import { useTranslation } from '../../ui/translate';

/** Names the origin, if the bucket is a mirror. */
export function useMirrorRefusal(stream: StreamKey): string | undefined {
  const { t } = useTranslation();
  const origin = useStream(stream)?.mirror?.name;
  return origin === undefined ? undefined : t('buckets:mirror', { origin: literal(bucketOf(origin)?.name ?? origin) });
}
