import type { ServerLag } from '#domain/cluster/lag/server-lag.ts';
import type { PlacedServer, PlacedZone } from '#domain/cluster/meta/places.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';

/** `tone` is `null` while there is nothing to notice. */
export interface PictureLine {
  readonly text: string;
  readonly tone: Tone | null;
}

/** A server's part in the meta group. `null` if this user cannot know it. */
export function roleLine(t: Translate, { server, peer }: PlacedServer, hasMetas: boolean): PictureLine | null {
  if (peer?.ghost) return { text: t('meta:ghost'), tone: 'warn' };
  // The others still list a peer that has come back without its cluster block.
  if (peer && server?.cluster === null && isResponding(server.presence))
    return { text: t('overview:picture.role.notMember'), tone: 'warn' };
  if (peer?.role === 'leader') return { text: t('overview:picture.role.leader'), tone: null };
  if (peer?.log.kind === 'behind')
    return { text: t('overview:picture.role.behind', { count: peer.log.entries }), tone: 'busy' };
  if (peer) return { text: t('overview:picture.role.follower'), tone: null };
  if (server?.jetstream === false) return { text: t('overview:picture.role.noJetStream'), tone: null };
  if (!hasMetas || server === null) return null;
  if (server.domain !== '' && server.metaRole !== 'member')
    return { text: t('overview:picture.role.domain', { domain: literal(server.domain) }), tone: null };
  return server.metaRole === 'notMember' ? { text: t('overview:picture.role.notMember'), tone: 'warn' } : null;
}

/** The stream leaders and replicas on a server. `null` if it runs without JetStream. */
export function holdingsText(t: Translate, { leads, replicaCount, presence, jetstream }: ServerModel): string | null {
  if (jetstream === false && !replicaCount) return null;
  // Of a server that has never responded, the others know only the replicas that they share with it.
  if (presence.kind === 'neverHeard' && replicaCount) return t('overview:picture.heldAtLeast', { count: replicaCount });
  if (replicaCount === null || presence.kind === 'neverHeard') return t('overview:picture.heldUnknown');
  if (!isResponding(presence) || leads === null) return t('overview:picture.heldBefore', { count: replicaCount });
  return joinFacts([
    t('overview:picture.leaders', { count: leads }),
    t('overview:picture.replicas', { count: replicaCount }),
  ]);
}

/** The worst lag of a server's replicas. A damaged replica is worse than any lag. */
export function lagLine(t: Translate, { worst, unknown, damaged }: ServerLag): PictureLine {
  if (damaged > 0) return { text: t('lag:servers.damaged', { count: damaged }), tone: 'crit' };
  if (worst !== null)
    return { text: t(`lag:servers.${worst.isBound ? 'atMost' : 'behind'}`, { count: worst.messages }), tone: 'busy' };
  return unknown > 0
    ? { text: t('lag:servers.unknown'), tone: 'unknown' }
    : { text: t('lag:servers.none'), tone: null };
}

/** The names that tell a zone from the others of its group. A single zone needs only its tag, if it has one. */
export function zoneNames(t: Translate, zone: PlacedZone, all: readonly PlacedZone[]): readonly string[] {
  const clusters = new Set(all.flatMap(({ cluster }) => cluster ?? []));
  if (zone.cluster === null && clusters.size > 0) return [t('meta:unplaced')];
  const isAmongTagged = all.some(({ cluster, tag }) => cluster === zone.cluster && tag !== '');
  const tag = zone.tag === '' && isAmongTagged ? t('meta:untagged') : zone.tag;
  return [clusters.size > 1 ? (zone.cluster ?? '') : '', tag].filter((name) => name !== '');
}
