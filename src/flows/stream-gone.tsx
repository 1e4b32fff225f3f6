import { useState } from 'react';
import type { StreamKey } from '#domain/base/ids.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Notice above a stream's screen when the stream no longer exists. */
export function StreamGone({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  if (useStream(stream) !== null) return null;
  return (
    <div data-testid="stream-gone">
      <Notice
        tone="unknown"
        title={t('streams:unknown')}
        actions={<ButtonLink href={paths.streams(cluster)}>{t('streams:all')}</ButtonLink>}
      >
        {t('streams:goneBody')}
      </Notice>
    </div>
  );
}

/**
 * Counts how often this screen has seen the stream recreated. Data read from one incarnation does not apply to the
 * next.
 */
export function useIncarnation(stream: StreamKey): number {
  const created = useStream(stream)?.created ?? null;
  const [seen, see] = useState({ stream, created, number: 0 });
  const isOther = seen.stream !== stream;
  if (isOther || (created !== null && created !== seen.created)) {
    const isAnother = !isOther && seen.created !== null;
    see({ stream, created, number: seen.number + (isAnother ? 1 : 0) });
  }
  return seen.number;
}
