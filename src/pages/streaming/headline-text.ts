import { overlapsOf, unservedClaims } from '#domain/streaming/system/patterns.ts';
import type { StreamingMember, StreamingSystem, UnservedReason } from '#domain/streaming/system/system.ts';
import type { Translate } from '#text/translator.ts';
import type { Tone } from '#ui/tone.ts';
import { formatWhen } from '#widgets/days.tsx';
import { nameList, nameText } from './names.ts';

export interface StreamingHeadline {
  readonly state: 'unknown' | 'served' | 'partlyServed' | 'overlap' | 'twoActive' | UnservedReason;
  readonly tone: Tone;
  readonly title: string;
  /** Why, and what to do. */
  readonly sentences: readonly string[];
}

/** Who serves; or why nobody does, and what to do. */
export function headlineOf(t: Translate, system: StreamingSystem): StreamingHeadline {
  const { service } = system;
  const time = formatWhen(service.since, system.at);
  switch (service.kind) {
    case 'unknown':
      return {
        state: 'unknown',
        tone: 'unknown',
        title: t('streaming:headline.unknown'),
        sentences: [whyUnknown(t, system)],
      };
    case 'served':
      return served(t, system);
    case 'twoActive':
      return {
        state: 'twoActive',
        tone: 'crit',
        title: t('streaming:headline.twoActive', { names: nameList(service.members) }),
        sentences: [t('streaming:why.twoActive'), t('streaming:headline.seenSince', { time })],
      };
    case 'unserved':
      return {
        state: service.reason,
        tone: 'crit',
        ...unserved(t, system, service.reason, t('streaming:headline.seenSince', { time })),
      };
  }
}

function whyUnknown(t: Translate, { link, clusterId, seenClusterIds }: StreamingSystem): string {
  if (clusterId === null && seenClusterIds.length > 1)
    return t('streaming:why.severalIds', { ids: nameList(seenClusterIds) });
  return t(link === 'live' || link === 'connecting' ? 'streaming:why.waiting' : 'streaming:why.noConnection');
}

function unserved(t: Translate, system: StreamingSystem, reason: UnservedReason, since: string) {
  const standbys = namesIn(system, 'standby');
  switch (reason) {
    case 'activeFrozen': {
      const frozen = namesIn(system, 'frozen');
      return {
        title:
          frozen.length === 0
            ? t('streaming:headline.frozenUnnamed')
            : t('streaming:headline.frozen', { names: nameList(frozen), count: frozen.length }),
        sentences: [t(standbys.length === 0 ? 'streaming:why.frozenAlone' : 'streaming:why.frozen'), since],
      };
    }
    case 'onlyStandbys':
      return {
        title: t('streaming:headline.onlyStandbys'),
        sentences: [t('streaming:why.onlyStandbys'), since],
      };
    case 'noServers':
      return { title: t('streaming:headline.noServers'), sentences: [t('streaming:why.noServers'), since] };
    case 'wrongClusterId': {
      const ids = system.seenClusterIds;
      return {
        title: t('streaming:headline.wrongClusterId', { id: nameText(system.clusterId ?? '') }),
        sentences: [
          t('streaming:why.seenIds', { ids: nameList(ids), count: ids.length }),
          t('streaming:why.correctId'),
        ],
      };
    }
  }
}

function served(t: Translate, system: StreamingSystem): StreamingHeadline {
  const [standbys, frozen, gone] = [namesIn(system, 'standby'), namesIn(system, 'frozen'), namesIn(system, 'gone')];
  const lacksStandby = system.members.some(
    ({ role, group }) =>
      role === 'active' &&
      group !== null &&
      !system.members.some((other) => other.role === 'standby' && (other.group ?? group) === group),
  );
  const about = (key: 'standbys' | 'frozen' | 'gone', names: readonly string[]) =>
    names.length === 0 ? '' : t(`streaming:others.${key}`, { names: nameList(names), count: names.length });
  const others = [
    about('standbys', standbys),
    about('frozen', frozen),
    about('gone', gone),
    lacksStandby ? t('streaming:others.noStandby') : '',
  ];
  const lost = unservedClaims(system.partitions).map(({ pattern }) => pattern);
  if (lost.length > 0) {
    const title = t('streaming:headline.partlyServed', { patterns: nameList(lost) });
    return { state: 'partlyServed', tone: 'crit', title, sentences: [...others, t('streaming:why.partlyServed')] };
  }
  const [overlap] = overlapsOf(system.partitions);
  if (overlap !== undefined) {
    const names = nameList([overlap.first.member, overlap.second.member]);
    const title = t('streaming:headline.overlap', { names, channel: nameText(overlap.example) });
    return { state: 'overlap', tone: 'warn', title, sentences: [t('streaming:why.overlap'), ...others] };
  }
  const tone = lacksStandby || frozen.length + gone.length > 0 ? 'warn' : 'ok';
  return { state: 'served', tone, title: whoServes(t, system), sentences: others };
}

function whoServes(t: Translate, system: StreamingSystem): string {
  const active = system.members.filter(({ role }) => role === 'active');
  const [only] = active;
  if (only === undefined) return t('streaming:headline.servedUnnamed');
  return active.length > 1 || only.activeSince === null
    ? t('streaming:headline.served', { names: nameList(namesIn(system, 'active')), count: active.length })
    : t('streaming:headline.servedSince', { name: nameText(only.name), time: formatWhen(only.activeSince, system.at) });
}

function namesIn({ members }: StreamingSystem, role: StreamingMember['role']): readonly string[] {
  return members.filter((member) => member.role === role).map(({ name }) => name);
}
