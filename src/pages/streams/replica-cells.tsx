import { clsx } from 'clsx';
import type { ServerMs } from '#domain/base/time.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { unknownText } from '#text/format.ts';
import { formatClock } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { Crown } from '#widgets/crown.tsx';
import { Name } from '#widgets/name.tsx';
import { presenceTextClass } from '#widgets/presence.tsx';

/** When the current leader took over, by its own clock; `null` if not reported or there is no leader. */
export function leaderSince({ group: { leadership } }: StreamModel): ServerMs | null {
  return leadership.kind === 'led' ? leadership.since : null;
}

export function replicaHref(cluster: string, { server }: ReplicaModel): string {
  return server === null ? paths.meta(cluster) : paths.server(cluster, server);
}

/** A replica's server and role. */
export function ReplicaName({ replica, since }: { readonly replica: ReplicaModel; readonly since: ServerMs | null }) {
  const { t } = useTranslation();
  return (
    <span className="inline-flex max-w-full items-center gap-2">
      <Name
        text={replica.server ?? replica.peer ?? unknownText}
        among="server"
        className="type-strong max-w-max flex-[1_0_4rem]"
      />
      {replica.role === 'leader' && <Crown />}
      <span className="truncate text-text-3">
        {replica.role === 'leader' && since !== null
          ? t('streams:leaderSince', { time: formatClock(since) })
          : t(`model:role.${replica.role}`)}
      </span>
    </span>
  );
}

/** The age of the replica's own last report. */
export function ReplicaAge({ replica }: { readonly replica: ReplicaModel }) {
  return (
    <span className={clsx('whitespace-nowrap', presenceTextClass(replica.presence))}>
      {replica.asOf === null ? unknownText : <Age at={replica.asOf} />}
    </span>
  );
}
