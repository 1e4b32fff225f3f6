import type { HealthMark, Presence, ReplicaModel } from '../domain/cluster/model/cluster-model';
import { isInLameDuck, isInService } from '../domain/cluster/model/presence';
import type { ContactStatus, LogStatus } from '../domain/cluster/raft/replica-status';
import type { CatchUp } from '../domain/cluster/raft/store-status';
import { formatClock, joinFacts } from '../ui/locale';
import { Mark as MarkGlyph } from '../ui/mark';
import { useTranslation, type Translate } from '../ui/translate';
import { formatDuration, formatHeard, formatShare, unknownText } from './format';
import { presenceInk, PresenceWord } from './presence';
import { Status } from './status';

/** Lamp 1. A copy on a server that does not answer is silent, whatever its leader last heard. */
export function Contact({ lamp, presence }: { readonly lamp: ContactStatus; readonly presence: Presence }) {
  const { t } = useTranslation();
  if (!isInService(presence)) {
    return (
      <span className={`inline-flex items-center gap-1.5 ${presenceInk(presence)}`}>
        <MarkGlyph tone={isInLameDuck(presence) ? 'busy' : 'unknown'} />
        <span>
          <PresenceWord presence={presence} />
        </span>
      </span>
    );
  }
  const age = 'age' in lamp ? formatHeard(lamp.age) : '';
  return <Status mark={contactMark(lamp)} word={t(`model:contact.${lamp.kind}`, { age })} />;
}

function contactMark(lamp: ContactStatus): HealthMark {
  switch (lamp.kind) {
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

/** Lamp 2: entries of the Raft log, never messages. */
export function Log({ lamp }: { readonly lamp: LogStatus }) {
  const { t } = useTranslation();
  switch (lamp.kind) {
    case 'leader':
      return <Status mark="ok" word={t('model:log.leader')} />;
    case 'even':
      return <Status mark="ok" word={t('model:log.even')} />;
    case 'behind':
      return (
        <Status
          mark={lamp.lasting ? 'busy' : 'ok'}
          word={t(`model:log.${lamp.lasting ? 'behind' : 'onItsWay'}`, { count: lamp.entries })}
        />
      );
    case 'unknown':
      return (
        <Status
          mark="unknown"
          word={lamp.lastEntries === null ? t('model:log.unknown') : t('model:log.last', { count: lamp.lastEntries })}
        />
      );
  }
}

/**
 * Lamp 3: messages, by the copy's own position, never entries. A silent copy is given a bound and the time it is from; a
 * copy without a leader to be held against, what it has.
 */
export function Store({ copy }: { readonly copy: Pick<ReplicaModel, 'store' | 'state' | 'presence'> }) {
  const { t } = useTranslation();
  const { store: lamp, state, presence } = copy;
  switch (lamp.kind) {
    case 'leader':
      return (
        <Status mark="ok" word={state === null ? unknownText : t('model:store.leader', { count: state.messages })} />
      );
    case 'complete':
      return <Status mark="ok" word={t('model:store.complete')} />;
    case 'behind': {
      const behind = t('model:store.behind', { count: lamp.messages });
      const progress = lamp.catchUp === null ? '' : progressText(t, lamp.catchUp);
      return <Status mark="busy" word={joinFacts([behind, progress])} />;
    }
    case 'atMost':
      return (
        <Status mark="unknown" word={t('model:store.atMost', { count: lamp.messages, time: formatClock(lamp.asOf) })} />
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
