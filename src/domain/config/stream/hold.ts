import { max, type Count } from '../../base/count';
import { deepEqual } from '../../base/equality';
import type { ServerName } from '../../base/ids';
import type { Version } from '../../base/version';
import {
  changesOf,
  differingFields,
  keptUnknown,
  misreadProblems,
  nothingHeld,
  readAsked,
  refusals,
  type HeldConfig,
} from '../schema/hold';
import { jsonText } from '../schema/json-text';
import type { Reading } from '../schema/read';
import { exceeds, serverLimits, type ExistingStream, type Room, type StreamContext } from './context';
import { streamChanges, type StreamChange } from './diff';
import { effectiveIn } from './effective';
import { streamFields, type StreamConfig } from './fields';
import { fittingServers } from './fitting';
import { natsStreamAdd, natsStreamEdit } from './nats-command';
import { lostBy, type Stored } from './stored';
import { validateStream } from './validate';
import { readStreamConfig, streamRequest } from './wire';

/** A stream that is there, as `STREAM.INFO` told it. */
export interface PresentStream {
  /** As it came, integers exact. */
  readonly config: unknown;
  readonly created: string;
  readonly stored: Stored;
}

/** What else is known of where it is to be. */
export interface StreamWorld {
  readonly version: Version | null;
  /** The other streams of the account. */
  readonly streams: readonly ExistingStream[];
  readonly room: Room;
  /** Servers with a copy of it. */
  readonly members: readonly ServerName[];
}

/** Holds a stream's configuration that is asked for against the one that is there (`null`: none is). */
export function holdStream(text: string, present: PresentStream | null, world: StreamWorld): HeldConfig {
  const { reading, problems } = readAsked(text, readStreamConfig);
  const there = present === null ? null : readStreamConfig(present.config);
  const told = {
    present: there && jsonText(streamRequest(there.config, there.unknown)),
    created: present?.created ?? '',
  };
  if (reading === null) return { ...nothingHeld, ...told, problems };
  const { config } = reading;
  const request = streamRequest(config, keptUnknown(reading.unknown, there?.unknown ?? []));
  // What stood in a part that goes is not asked for any more.
  const { unknown } = readStreamConfig(request);
  const context = contextOf(there, world);
  const effective = effectiveIn(context, config);
  const marks = there === null ? [] : streamChanges(there.config, effective, world.version, present?.stored);
  return {
    ...told,
    name: config.name,
    body: jsonText(request),
    cli: there === null ? natsStreamAdd(config).text : natsStreamEdit(config),
    replicas: Number(effective.replicas),
    replicasNow: there === null ? 0 : Number(there.config.replicas),
    // What is there and cannot be read would be lost, whatever is asked for.
    problems: [
      ...problems,
      ...misreadProblems(there?.misread ?? []),
      ...refusals(streamFields, validateStream(config, context)),
    ],
    ...(there === null ? noChange : changed(there, { config: effective, unknown }, marks, present)),
    differing:
      there === null
        ? []
        : differingFields(streamFields, { config: effective, unknown }, there, [
            // Follows the origin's setting, which may be of an account that is not read.
            ...(config.mirror === null ? [] : (['mirrorDirect'] as const)),
            ...(isLowered(config, effective, there.config, world) ? (['duplicateWindow'] as const) : []),
          ]),
    candidates: fittingServers(effective, world.room, there === null ? [] : world.members).candidates.flatMap(
      ({ server, obstacles }) => (obstacles.length === 0 ? [server] : []),
    ),
  };
}

const noChange = { changes: [], seals: false, moves: false, messages: 0 } as const;

function contextOf(there: Reading<StreamConfig> | null, world: StreamWorld): StreamContext {
  const { version, streams, room, members } = world;
  const edited = there === null ? null : { config: there.config, members, consumers: [] };
  return { version, streams, limits: null, room, edited };
}

/** Has a server filled in less than usual? Up to 2.10 it does not tell the limit by which it does. */
function isLowered(asked: StreamConfig, usual: StreamConfig, told: StreamConfig, { room }: StreamWorld): boolean {
  const isFilledIn = asked.duplicateWindow === 0 && serverLimits(room) === null;
  return isFilledIn && exceeds(usual.duplicateWindow, told.duplicateWindow);
}

function changed(
  there: Reading<StreamConfig>,
  after: Pick<Reading<StreamConfig>, 'config' | 'unknown'>,
  marks: readonly StreamChange[],
  present: PresentStream | null,
): Pick<HeldConfig, 'changes' | 'seals' | 'moves' | 'messages'> {
  const { config: before } = there;
  const free = { kind: 'free' } as const;
  return {
    changes: changesOf(streamFields, there, after, (field) => marks.find((one) => one.field === field)?.mark ?? free),
    seals: after.config.sealed && !before.sealed,
    moves: after.config.replicas !== before.replicas || !deepEqual(after.config.placement, before.placement),
    messages: present === null ? null : deleted(marks, after.config, present.stored),
  };
}

/** Messages that tighter limits delete at once: each takes the oldest, so that the one that takes most tells. */
function deleted(marks: readonly StreamChange[], after: StreamConfig, stored: Stored): Count | null {
  let most: Count = 0;
  for (const { field, mark } of marks) {
    if (mark.kind !== 'cannotUndo' || mark.why !== 'deletesMessages') continue;
    const lost = lostBy(field, after, stored);
    if (lost === null) return null;
    most = max(most, lost);
  }
  return most;
}
