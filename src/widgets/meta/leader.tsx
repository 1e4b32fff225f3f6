import type { MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { useTranslation } from '#ui/translate.ts';
import { Crown } from '#widgets/crown.tsx';
import { Name } from '#widgets/name.tsx';
import { QuorumText } from '#widgets/quorum.tsx';
import { Status } from '#widgets/status.tsx';

/** Shows the meta leader and the quorum. `isDrawn`: a drawing beside it shows the leader already. */
export function MetaLeader({ meta, isDrawn = false }: { readonly meta: MetaGroup; readonly isDrawn?: boolean }) {
  const { t } = useTranslation();
  const { leadership } = meta;
  return (
    <span
      data-testid="meta-leader"
      data-leader={leadership.kind === 'led' ? leadership.by : ''}
      data-leadership={leadership.kind}
      data-state={meta.mark}
      data-as-of={meta.asOf ?? ''}
      className="inline-flex flex-wrap items-center justify-end gap-x-3"
    >
      {leadership.kind === 'led' ? (
        <span className={isDrawn ? 'sr-only' : 'inline-flex items-center gap-1'}>
          <Crown /> <Name text={leadership.by} className="type-strong" />
        </span>
      ) : (
        <Status mark={meta.mark} word={t(`model:leadership.${leadership.kind}`, { leader: '' })} />
      )}
      <QuorumText quorum={meta.quorum} />
    </span>
  );
}
