import type { ServerName } from '#domain/base/ids.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ServerVersions, Version } from '#domain/base/version.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import type { KeptConsumer } from './consumers.ts';
import type { Handover, HandoverError } from './handover.ts';

/** A stream as its leader reports it. */
export interface SeenStream extends StreamIdentity {
  readonly settings: JsonObject;
  /** All of its state, which a restore is told. */
  readonly state: JsonObject;
  readonly messages: number;
  readonly bytes: number;
  readonly firstSeq: number;
  readonly lastSeq: number;
  /** The leader comes first. A server without clustering may not name itself. */
  readonly servers: readonly ServerName[];
  /** It has all its replicas, and they are in sync. */
  readonly isSettled: boolean;
}

/** The servers of one JetStream domain, as far as they respond. */
export interface DomainFacts {
  /** The oldest. `null`: unknown. */
  readonly version: Version | null;
  /** Also of those that do not respond. */
  readonly versions: ServerVersions;
  /** For each server, the bytes that are neither used nor reserved. Empty: unknown. */
  readonly free: readonly { readonly file: number; readonly memory: number }[];
}

export type ObstacleCode =
  | 'busy'
  | 'noChange'
  | 'editable'
  | 'badName'
  | 'notCopied'
  | 'notByMirror'
  | 'idsTooYoung'
  | 'bucketChanges'
  | 'countersChange'
  | 'nameTaken'
  | 'subjectsTaken'
  | 'notAvailableThere'
  | 'tooOld'
  | 'needsNewer'
  | 'targetOlder'
  | 'copies'
  | 'isCopied'
  | 'sealed'
  | 'isClosed'
  | 'unsettled'
  | 'damaged'
  | 'wouldDisplace'
  | 'tooManyConsumers'
  | 'shortLived'
  | 'noFloor'
  | 'notForQueue'
  | 'outgrowsLimit'
  | 'tooFewServers'
  | 'noRoom'
  | 'notMirror'
  | 'mirrorTooOld'
  | 'notPlainFailover'
  | 'mirrorLacks'
  | 'partialMirror'
  | 'needsSubjects'
  | 'badSubjects'
  | 'notPromoted'
  | 'originGone'
  | 'onlyClose'
  | 'cannotMirror';

export type NoteCode =
  | 'failedAgain'
  | 'becomesQueue'
  | 'queueKeeps'
  | 'inMemory'
  | 'noMirror'
  | 'newPlace'
  | 'newName'
  | 'temporaryName'
  | 'policyChanges'
  | 'restarts'
  | 'originAway'
  | 'originUnknown'
  | 'originClosed'
  | 'consumersStay'
  | 'ownLimits'
  | 'appended'
  | 'originDeleted'
  | 'originConsumers';

/** One sentence of a plan. */
export interface Remark<Code> {
  readonly code: Code;
  /** Of messages, consumers or bytes, by its code. */
  readonly amount: number;
  readonly names: readonly string[];
}

type Conditions<Code> = readonly (readonly [Code, boolean | number | readonly string[]])[];

/** The remarks whose condition holds. A list holds if it is not empty, and a number if it is above 0. */
export function remarksOf<Code extends string>(conditions: Conditions<Code>): readonly Remark<Code>[] {
  return conditions.flatMap(([code, holds]) => {
    const names = typeof holds === 'object' ? holds : [];
    const amount = typeof holds === 'object' ? holds.length : Number(holds);
    return amount > 0 ? [{ code, amount, names }] : [];
  });
}

type Topic = Conditions<NoteCode>;

/** A plan has at most three notes: of each topic, the first that holds. */
export function notesOn(...topics: readonly [Topic, Topic, Topic]): readonly Remark<NoteCode>[] {
  return topics.flatMap((topic) => remarksOf(topic).slice(0, 1));
}

export type PlanFigures =
  | {
      readonly kind: 'convert';
      readonly way: 'mirror' | 'snapshot';
      readonly messages: number;
      /** An estimate, for each time that publishers are refused. */
      readonly pause: DurationMs;
      /** The new stream knows the IDs of the messages that it has. */
      readonly keepsIds: boolean;
      /** Bytes that each replica of the copy needs beside the stream, and the least that its servers have free. */
      readonly room: number;
      readonly free: number | null;
    }
  | {
      readonly kind: 'failOver';
      readonly subjects: readonly string[];
      /** Messages that only the origin will have. `most` is `null` if the origin may have stored more unseen. */
      readonly stranded: { readonly least: number; readonly most: number | null };
      /** When the origin was last seen, if it cannot be reached now. */
      readonly seenAt: LocalMs | null;
    }
  /** `after`: at most so many messages were stored in the old origin after the last that both streams share. */
  | { readonly kind: 'comeBack'; readonly after: number; readonly isClosed: boolean };

export interface HandoverPlan extends Pick<Handover, 'legs' | 'steps'> {
  /** The handover is started only if a fresh plan has the same. */
  readonly basis: string;
  /** `null`: an obstacle keeps them from being worked out. */
  readonly figures: PlanFigures | null;
  readonly consumers: number;
  /** The most messages that the consumers together would now get a second time. */
  readonly redelivered: number;
  readonly obstacles: readonly Remark<ObstacleCode>[];
  readonly notes: readonly Remark<NoteCode>[];
  readonly removes?: Removal;
}

/** What a run needs besides the plan's legs and steps. It stays in the service. */
export interface HandoverOrder {
  /** As JSON: the settings of the stream that gives first, and those of the stream that takes last. */
  readonly old: string;
  readonly wanted: string;
  /** Of a conversion: the stream as the plan has read it. */
  readonly seen?: StreamIdentity;
  /** The servers of that last stream can reset a consumer. */
  readonly canReset: boolean;
  /** The plan has said that the origin may have messages which the other stream never gets. */
  readonly mayStrand: boolean;
  /** Those that are known beforehand, because their stream cannot be asked. */
  readonly consumers: readonly KeptConsumer[];
  /** The names of the consumers that are left as they are. */
  readonly untouched: readonly string[];
}

export interface OrderedPlan {
  readonly plan: HandoverPlan;
  /** `null` if there is an obstacle. */
  readonly order: HandoverOrder | null;
}

export type StartRefusal = HandoverError | { readonly kind: 'planChanged' };

export function refusedPlan(...obstacles: readonly ObstacleCode[]): OrderedPlan {
  const remarks = remarksOf(obstacles.map((code) => [code, true] as const));
  return {
    plan: {
      basis: '',
      legs: [],
      steps: [],
      figures: null,
      consumers: 0,
      redelivered: 0,
      obstacles: remarks,
      notes: [],
    },
    order: null,
  };
}
