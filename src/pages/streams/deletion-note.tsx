import type { ReactNode } from 'react';
import { deletionOf } from '#domain/actions/audit/activity-filter.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { deletionText } from '#widgets/activity/activity-text.ts';

interface DeletionNoteProps {
  readonly thing: ClusterPart;
  /** Shown instead if Conclave has not seen the deletion. */
  readonly children?: ReactNode;
}

/** Who deleted a stream or consumer, and when. */
export function DeletionNote({ thing, children }: DeletionNoteProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const now = useNow();
  const deletion = deletionOf(useRows('activity', { history: { part: thing } }).rows, thing);
  if (deletion === null) return children;
  return (
    <p data-testid="deletion" className="wrap-anywhere">
      {deletionText(t, deletion, now)}{' '}
      <a href={paths.activityOf(cluster, thing)} className="underline">
        {t('activity:deleted.view')}
      </a>
    </p>
  );
}
