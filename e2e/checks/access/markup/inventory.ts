import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import type { AccountClaims, AccountInfoReply, AccountJetStream, AccountStatz } from '#domain/replies/accounts.ts';
import type { AccountEvent, RefusedLogin } from '#domain/replies/client-event.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { ConnzReply, UserInfoReply, VarzReply } from '#domain/replies/servers.ts';
import type { Field } from './fields.ts';

interface Replies {
  readonly polled: Observation;
  readonly varz: VarzReply;
  readonly connz: ConnzReply;
  readonly own: UserInfoReply;
  readonly login: RefusedLogin;
  readonly event: AccountEvent;
  readonly account: AccountStatz | AccountJetStream | AccountInfoReply;
  readonly claims: AccountClaims;
  readonly consumer: ConsumerInfoResult['facts'];
}

/** Each free text in `Value`, as `parent.key`. Names and ids have types of their own, and are not listed. */
type FreeTexts<Value, Parent extends string = '', Key extends string = ''> = Value extends string
  ? string extends Value
    ? `${Parent}.${Key}`
    : never
  : Value extends number | bigint | boolean | null | undefined
    ? never
    : Value extends readonly (infer Item)[] | ReadonlyMap<unknown, infer Item>
      ? FreeTexts<Item, Parent, Key>
      : string extends keyof Value
        ? `${Parent}.${Key}`
        : { [Name in keyof Value & string]-?: FreeTexts<Value[Name], Key, Name> }[keyof Value & string];

/**
 * The field that shows each free text of the servers' replies. Texts that end up in the same place share one. A reply's
 * new text fails `npm run types` until it is listed here.
 */
export const inventory = {
  'account.name': 'trafficName',
  'accounts.name': 'accountName',
  'claims.name': 'trafficName',
  'tiers.tier': 'tier',
  'advisory.why': 'abandoned',
  'event.why': 'terminated',
  'login.reason': 'loginReason',
  'client.account': 'eventAccount',
  'client.address': 'loginAddress',
  'client.language': 'loginLanguage',
  'client.name': 'loginClient',
  'client.user': 'loginUser',
  'config.ackPolicy': 'ackPolicy',
  'config.deliverPolicy': 'deliverPolicy',
  'config.deliverSubject': 'deliverSubject',
  'config.description': 'description',
  'config.filterSubjects': 'filter',
  'config.mirrorOf': 'mirror',
  'config.other': 'settingValue',
  'config.placementCluster': 'placementCluster',
  'config.placementTags': 'placement',
  'config.sourcesOf': 'source',
  'config.subjects': 'subject',
  'connections.ip': 'address',
  'connections.language': 'language',
  'connections.name': 'client',
  'connections.reason': 'closeReason',
  'connections.user': 'user',
  'connections.version': 'library',
  'consumer.deliverPolicy': 'deliverPolicy',
  'desired.description': 'moveStep',
  'desired.status': 'moveStatus',
  'errors.text': 'health',
  'group.raftGroup': 'group',
  'groups.group': 'group',
  'leafs.compression': 'leafCompression',
  'routes.compression': 'routeCompression',
  'mirror.error': 'sourceError',
  'mirror.external': 'externalApi',
  'mirror.name': 'mirror',
  'sources.error': 'sourceError',
  'sources.external': 'externalApi',
  'sources.name': 'source',
  'own.accountName': 'ownAccount',
  'own.user': 'ownUser',
  'own.userName': 'ownName',
  'publish.allow': 'allowed',
  'publish.deny': 'denied',
  'polled.reasons': 'offline',
  'polled.failure': 'offline',
  'items.offline': 'offline',
  'streams.offline': 'offline',
  'priorityGroups.client': 'pinnedClient',
  'priorityGroups.name': 'priorityGroup',
  'server.tags': 'tag',
  'server.version': 'version',
  'totals.uniqueTag': 'uniqueTag',
  'varz.settings': 'featureFlag',
  'expiringOperators.name': 'featureFlag',
  'remotes.addresses': 'featureFlag',
  // `hold-up.e2e.ts` puts markup into it.
  'subscribed.group': null,
  // Never shown.
  'subscribed.subject': null,
  'advisory.id': null,
  'advisory.type': null,
  'event.id': null,
  'login.id': null,
  'connections.kind': null,
  'connections.type': null,
  'consumer.created': null,
  'consumer.priorityPolicy': null,
  'subscribe.allow': null,
  'subscribe.deny': null,
  'varz.configDigest': null,
  // Conclave's own words.
  'certificates.block': null,
  'listeners.name': null,
  'undecodable.reason': null,
  'undecodable.what': null,
} satisfies Record<FreeTexts<Replies>, Field | null>;
