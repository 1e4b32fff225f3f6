import { bucketOf, subjectOfKey } from '#domain/base/bucket-names.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { subjectsOverlap } from '#domain/base/subjects.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { literal } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';

/** Why a bucket takes no writes: it is a mirror, or was restored with other subjects. */
export function useWriteRefusal(stream: StreamKey): string | undefined {
  const { t } = useTranslation();
  const { name = '', mirror, config } = useStream(stream) ?? {};
  if (mirror) return t('buckets:mirror', { origin: literal(bucketOf(mirror.name)?.name ?? mirror.name) });
  const keys = subjectOfKey(name, '>');
  const isDeaf = bucketOf(name)?.kind === 'keyValue' && config?.subjects.every((one) => !subjectsOverlap(one, keys));
  return isDeaf ? t('buckets:notListening', { subjects: literal(keys) }) : undefined;
}
