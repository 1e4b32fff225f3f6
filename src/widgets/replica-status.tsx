import type { HealthMark, Presence, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import { lacksMessages } from '#domain/cluster/model/marks.ts';
import { isInLameDuck } from '#domain/cluster/model/presence.ts';
import type { ContactStatus, LogStatus } from '#domain/cluster/raft/replica-status.ts';
import type { CatchUp } from '#domain/cluster/raft/store-status.ts';
import { formatDuration, formatLastSeen, formatShare, unknownText } from '#text/format.ts';
import { formatClock, joinFacts } from '#text/locale.ts';
import { Mark as MarkGlyph } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { isUnremarkable, PresenceLabel, presenceTextClass } from './presence.tsx';
import { Status } from './status.tsx';

/**
 * Status 1: contact. A replica on a server that is not responding shows as such, regardless of when its leader last saw
 * it.
 */
export function ContactIndicator({
  status,
  presence,
}: {
  readonly status: ContactStatus;
  readonly presence: Presence;
}) {
  const { t } = useTranslation();
  if (!isUnremarkable(presence)) {
    return (
      <span className={`inline-flex items-center gap-1.5 ${presenceTextClass(presence)}`}>
        <MarkGlyph tone={isInLameDuck(presence) ? 'busy' : 'unknown'} />
        <span>
          <PresenceLabel presence={presence} />
        </span>
      </span>
    );
  }
  const age = 'age' in status ? formatLastSeen(status.age) : '';
  return <Status mark={contactMark(status)} word={t(`model:contact.${status.kind}`, { age })} />;
}

function contactMark(status: ContactStatus): HealthMark {
  switch (status.kind) {
    case 'self':
    case 'fresh':
      return 'ok';
    case 'late':
      return 'busy';
    case 'lost':
      return 'warn';
    case 'unknown':
      return 'unknown';
  }
}

/** Status 2: the Raft log, in entries and never messages. */
export function RaftLogIndicator({ status }: { readonly status: LogStatus }) {
  const { t } = useTranslation();
  switch (status.kind) {
    case 'leader':
      return <Status mark="ok" word={t('model:log.leader')} />;
    case 'even':
      return <Status mark="ok" word={t('model:log.even')} />;
    case 'behind':
      return (
        <Status
          mark={status.lasting ? 'busy' : 'ok'}
          word={t(`model:log.${status.lasting ? 'behind' : 'onItsWay'}`, { count: status.entries })}
        />
      );
    case 'unknown':
      return (
        <Status
          mark="unknown"
          word={
            status.lastEntries === null ? t('model:log.unknown') : t('model:log.last', { count: status.lastEntries })
          }
        />
      );
  }
}

/**
 * Status 3: stream data, in messages and never entries, from the replica's own position. A replica that is not
 * responding shows an upper bound and its time; one without a leader to compare with shows its message count.
 */
export function StreamDataIndicator({
  replica,
}: {
  readonly replica: Pick<ReplicaModel, 'store' | 'state' | 'presence' | 'byLeader' | 'isDamaged'>;
}) {
  const { t } = useTranslation();
  const { store: status, state, presence } = replica;
  if (lacksMessages(replica)) return <Status mark="warn" word={t('model:store.damaged')} />;
  switch (status.kind) {
    case 'leader':
      return (
        <Status mark="ok" word={state === null ? unknownText : t('model:store.leader', { count: state.messages })} />
      );
    case 'complete':
      return <Status mark="ok" word={t(replica.byLeader ? 'model:coverage.complete' : 'model:store.complete')} />;
    case 'behind': {
      const behind = t(status.isByLeader ? 'model:coverage.behind' : 'model:store.behind', { count: status.messages });
      const progress = status.catchUp === null ? '' : progressText(t, status.catchUp);
      return <Status mark="busy" word={joinFacts([behind, progress])} />;
    }
    case 'atMost':
      return (
        <Status
          mark="unknown"
          word={t('model:store.atMost', { count: status.messages, time: formatClock(status.asOf) })}
        />
      );
    case 'unknown': {
      if (state === null) return <Status mark="unknown" word={t('model:store.unknown')} />;
      const when = presence.kind === 'answering' ? 'uncompared' : 'lastHeld';
      return <Status mark="unknown" word={t(`model:store.${when}`, { count: state.messages })} />;
    }
  }
}

function progressText(t: Translate, { share, left }: CatchUp): string {
  const done = formatShare(share);
  return left === null ? done : t('model:store.catchUp', { share: done, left: formatDuration(left) });
}
