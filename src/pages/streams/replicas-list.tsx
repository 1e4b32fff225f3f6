import { clsx } from 'clsx';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { useTranslation } from '#ui/translate.ts';
import { replicaAttributes } from '#widgets/data-attributes.ts';
import { ContactIndicator, RaftLogIndicator, StreamDataIndicator } from '#widgets/replica-status.tsx';
import { leaderSince, ReplicaAge, replicaHref, ReplicaName } from './replica-cells.tsx';

/** The replicas on a phone: one status per line, so that none is cut off. */
export function ReplicasList({ stream, hasLanes }: { readonly stream: StreamModel; readonly hasLanes: boolean }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  return (
    <ul aria-label={t('streams:replicas')}>
      {stream.replicas.map((replica) => (
        <li
          key={replica.server ?? replica.peer}
          data-testid="copy-row"
          {...replicaAttributes(replica)}
          className={clsx(
            'grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 border-b border-line px-3 py-2 last:border-b-0',
            // A long status wraps here, although it is truncated in a table.
            '[&_.truncate]:whitespace-normal',
            replica.presence.kind !== 'answering' && 'hatched',
          )}
        >
          <div className="col-span-2 flex items-center justify-between gap-3">
            <a href={replicaHref(cluster, replica)} className="min-w-0 hover:underline">
              <ReplicaName replica={replica} since={leaderSince(stream)} />
            </a>
            <ReplicaAge replica={replica} />
          </div>
          <Label text={t('streams:contact')} />
          <ContactIndicator status={replica.contact} presence={replica.presence} />
          {!hasLanes && (
            <>
              <Label text={t('streams:log')} />
              <RaftLogIndicator status={replica.log} />
              <Label text={t('streams:store')} />
              <StreamDataIndicator replica={replica} />
            </>
          )}
        </li>
      ))}
    </ul>
  );
}

function Label({ text }: { readonly text: string }) {
  return <span className="type-label pt-0.5 text-text-3">{text}</span>;
}
