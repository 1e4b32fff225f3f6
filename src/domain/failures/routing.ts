import { bucketOf } from '#domain/base/bucket-names.ts';
import type { Count } from '#domain/base/count.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import { isSubset } from '#domain/base/subjects.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { UnknownField } from '#domain/config/schema/read.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { StoredData } from '#domain/config/stream/stored-data.ts';
import { refusedSettings } from '#domain/copying/settings.ts';
import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import { storedSubject, subjectRefusal } from '#domain/publishing/publish-subject.ts';
import { isUnrepeatable, ttlOf } from './copy-headers.ts';
import type { SkipReason } from './tracked-message.ts';

/** A stream that messages may be published to, as its leader and those of its consumers have just reported it. */
export interface PublishDestination {
  readonly stream: StreamKey;
  readonly config: StreamConfig;
  readonly unknown: readonly UnknownField[];
  readonly stored: StoredData;
  readonly consumers: readonly DestinationConsumer[];
  /** Its mirrors, and the streams that have it as a source. */
  readonly copiedTo: readonly StreamKey[];
}

export interface DestinationConsumer {
  readonly key: ConsumerKey;
  readonly config: ConsumerConfig;
  readonly filters: readonly string[];
  readonly ackFloor: Count;
  readonly isPaused: boolean;
}

/** What would become of a message that is published to one subject. */
export interface PublishRoute {
  readonly destination: PublishDestination;
  /** `null`: the stream would store it. */
  readonly obstacle: SkipReason | null;
  /** The consumers whose filters match the subject under which it would be stored. */
  readonly receivers: readonly DestinationConsumer[];
}

/** What a message's headers ask of a copy. `ttl`: a stream that allows TTLs. */
export type Demand = 'ttl' | 'unrepeatable' | null;

export function demandOf(message: Pick<StreamMessage, 'headers'>): Demand {
  if (isUnrepeatable(message)) return 'unrepeatable';
  return ttlOf(message) === null ? null : 'ttl';
}

/** Returns a function that finds the route of a subject. Subjects with the same route share one object. */
export function routerFor(destination: PublishDestination): (subject: string, demand?: Demand) => PublishRoute {
  const routes = new Map<string, PublishRoute>();
  const ofSettings = settingsObstacle(destination);
  return (subject, demand) => {
    const isUnmet = demand === 'ttl' ? !destination.config.allowMsgTtl : demand === 'unrepeatable';
    const obstacle = obstacleOf(destination, subject) ?? ofSettings ?? (isUnmet ? 'unrepeatable' : null);
    const storedAs = obstacle === null ? storedSubject(destination.config, subject) : subject;
    const takes = destination.consumers.map(({ filters }) => filters.some((filter) => isSubset(storedAs, filter)));
    const key = `${obstacle ?? ''} ${takes.map(Number).join('')}`;
    const route = routes.get(key) ?? {
      destination,
      obstacle,
      receivers: destination.consumers.filter((_, index) => takes[index]),
    };
    routes.set(key, route);
    return route;
  };
}

function obstacleOf({ stream, config }: PublishDestination, subject: string): SkipReason | null {
  // An old value would replace the current one.
  if (bucketOf(config.name) !== null) return 'bucket';
  const refusal = subjectRefusal(config.subjects, subject);
  if (refusal === 'serverSubject' || isSystemMade(stream)) return 'serverSubject';
  return refusal === null ? null : 'notListened';
}

function settingsObstacle(destination: PublishDestination): SkipReason | null {
  const [refused] = refusedSettings('resend', destination);
  if (refused === undefined) return null;
  return refused === 'sealed' ? refused : refused === 'no_ack' ? 'noAck' : 'setting';
}

/** Whether what the stream stores also goes to other streams, or to other subjects. */
export function passesOn({ copiedTo, config }: PublishDestination): boolean {
  return copiedTo.length > 0 || config.republish !== null;
}
