import { useMemo } from 'react';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { useMutedServers } from '#state/cluster/use-muted-servers.ts';
import { useFlows } from '#state/flows.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { ServerColumn } from '#widgets/server-columns/number-column.tsx';
import { ServerMuteCell, ServerMuteNotice } from '#widgets/server-mute.tsx';

/** Adds a column after the name, while any server is muted for maintenance. Lesser columns make room for it. */
export function useMuteColumn(columns: readonly ServerColumn[]): readonly ServerColumn[] {
  const { t } = useTranslation();
  const isAnyMuted = useMutedServers().length > 0;
  return useMemo(() => {
    if (!isAnyMuted) return columns;
    const yielding = columns.map((column) => ((column.priority ?? 1) > 2 ? { ...column, isOptional: true } : column));
    return yielding.toSpliced(1, 0, {
      id: 'maintenance',
      header: t('maintenance:mute.reason'),
      width: '17rem',
      priority: 3,
      value: null,
      cell: ({ name }) => <Mute name={name} />,
    });
  }, [t, columns, isAnyMuted]);
}

/** Stands in for that column where the table is too narrow for it. */
export function NarrowMutes() {
  const { CancelMute } = useFlows();
  return useMutedServers().map((mute) => (
    <div key={mute.server} className="@5xl:hidden">
      <ServerMuteNotice mute={mute}>{CancelMute && <CancelMute server={mute.server} />}</ServerMuteNotice>
    </div>
  ));
}

function Mute({ name }: Pick<ServerModel, 'name'>) {
  const { CancelMute } = useFlows();
  const mute = useMutedServers().find(({ server }) => server === name);
  return mute && <ServerMuteCell mute={mute}>{CancelMute && <CancelMute server={name} />}</ServerMuteCell>;
}
