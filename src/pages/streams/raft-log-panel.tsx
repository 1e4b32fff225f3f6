import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { RaftLog } from '#domain/cluster/raft-log/raft-log.ts';
import { useRaftLog } from '#state/cluster/use-lag.ts';
import { formatCount } from '#text/format.ts';
import { Mark } from '#ui/mark.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { summariseRaftLog } from '#widgets/raft-log/lane-text.ts';
import { Lanes } from '#widgets/raft-log/lanes.tsx';

/**
 * Shows each replica's position in the Raft log and in the stream. The engine polls for this only while it is shown.
 */
export function RaftLogPanel({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const log = useRaftLog(stream.key);
  return (
    <Panel title={t('lag:raftLog')} meta={log === null ? undefined : <GroupName log={log} />} padding="none">
      {log === null ? (
        <Skeleton label={t('model:loading')} />
      ) : (
        <>
          <Summary log={log} />
          <Lanes log={log} />
        </>
      )}
    </Panel>
  );
}

function GroupName({ log: { group, term } }: { readonly log: RaftLog }) {
  const { t } = useTranslation();
  return (
    <span className="inline-flex gap-2">
      {group !== null && <Name text={group} />}
      {term !== null && <span>{t('lag:term', { term: formatCount(term) })}</span>}
    </span>
  );
}

/** Summarises the diagram in a sentence, and names the data source if it is not the log itself. */
function Summary({ log }: { readonly log: RaftLog }) {
  const { t } = useTranslation();
  const { mark, text } = summariseRaftLog(t, log);
  const { source } = log;
  return (
    <div
      data-testid="raft-summary"
      data-state={mark}
      data-source={source.kind}
      className="flex flex-col gap-0.5 px-3 py-2"
    >
      <p className="flex gap-2">
        <Mark tone={mark} className="mt-1" />
        <span className={mark === 'unknown' ? 'text-text' : mark === 'ok' ? 'text-text-2' : toneText[mark]}>
          {text}
        </span>
      </p>
      {source.kind === 'jsz' && source.why !== 'noGroup' && (
        <p className="type-small text-text-3">{t(`lag:source.${source.why}`)}</p>
      )}
    </div>
  );
}
