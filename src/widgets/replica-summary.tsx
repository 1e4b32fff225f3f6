import { clsx } from 'clsx';
import type { ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import { shownMarkOf } from '#domain/cluster/model/marks.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Crown } from './crown.tsx';
import { Name } from './name.tsx';

/** In px, as {@link ReplicaSummary} draws them: a replica's mark with its gaps, and the crown less the first gap. */
const beside = { replica: 20, line: 8 };

/** In px: what a line of replicas needs to show short names whole, and the last few characters of long ones. */
export function replicasWidth(replicas: readonly { readonly server: string | null }[]): number {
  return replicas.reduce(
    (sum, { server }) => sum + beside.replica + Math.min(8.5 * (server?.length ?? 8), 42),
    beside.line,
  );
}

/** Shows all replicas on one line, each with its status mark. The leader comes first, with a crown. */
export function ReplicaSummary({ copies: replicas }: { readonly copies: readonly ReplicaModel[] }) {
  const { t } = useTranslation();
  const leaderFirst = replicas.toSorted((a, b) => Number(leads(b)) - Number(leads(a)));
  return (
    // Long names shrink alike; the marks never do.
    <span className="flex min-w-0 items-center gap-0.5">
      {leaderFirst.map((replica) => (
        <span
          key={replica.server ?? replica.peer ?? ''}
          className={clsx('contents', replicas.length > 3 ? 'not-first:*:first:ml-0.5' : 'not-first:*:first:ml-1.5')}
        >
          <Mark tone={shownMarkOf(replica)} size={10} label={t(`model:mark.${shownMarkOf(replica)}`)} />
          {replica.role === 'leader' && <Crown />}
          <Name
            text={replica.server ?? replica.peer ?? '?'}
            among="server"
            className={leads(replica) ? 'font-medium' : 'text-text-2'}
          />
        </span>
      ))}
    </span>
  );
}

const leads = (replica: ReplicaModel) => replica.role === 'leader' || replica.role === 'single';
