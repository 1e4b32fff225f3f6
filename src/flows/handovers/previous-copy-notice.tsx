import type { StreamKey } from '#domain/base/ids.ts';
import { replacedBy } from '#domain/cluster/model/previous-copy.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useRequest } from '#state/engine/queries.ts';
import { fullName } from '#text/name-label.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

export interface PreviousCopyComparison {
  /** The name of the stream that has taken over. */
  readonly successor: string;
  /** How many messages only the previous copy holds. */
  readonly only: number | 'comparing' | 'unknown';
}

/** Compares a previous copy with its successor, each time that the plan of its deletion is opened. */
export function usePreviousCopy(stream: StreamKey | null): PreviousCopyComparison | null {
  const config = useStream(stream)?.config;
  const successor = config ? replacedBy(config) : null;
  const args = stream === null || successor === null ? undefined : { stream };
  const { data } = useRequest('comparePreviousCopy', args, { gcTime: 0, staleTime: Infinity });
  if (successor === null) return null;
  if (data === undefined) return { successor, only: 'comparing' };
  return { successor, only: data.ok && data.value.ok ? data.value.value : 'unknown' };
}

export function PreviousCopyNotice({ successor, only }: PreviousCopyComparison) {
  const { t } = useTranslation();
  const name = fullName(successor);
  if (only === 0) return <Notice tone="ok" title={t('handovers:previous.same', { name })} announce />;
  if (typeof only === 'number')
    return <Notice tone="warn" title={t('handovers:previous.only', { name, count: only })} announce />;
  return <Notice tone={only === 'comparing' ? 'busy' : 'unknown'} title={t(`handovers:previous.${only}`, { name })} />;
}
