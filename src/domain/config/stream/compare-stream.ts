import { deepEqual } from '#domain/base/equality.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { versionsIn, type Version } from '#domain/base/version.ts';
import {
  blockingProblems,
  configChanges,
  differingFields,
  emptyComparison,
  mergeUnknownFields,
  misreadProblems,
  readRequestedConfig,
  type ConfigComparison,
} from '#domain/config/schema/compare-config.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { ParsedConfig } from '#domain/config/schema/read.ts';
import { exceeds, serverLimits, type ExistingStream, type PlacementScope, type StreamContext } from './context.ts';
import { streamChanges, type StreamChange, type StreamEdit } from './diff.ts';
import { effectiveIn } from './effective.ts';
import { streamFields, type StreamConfig } from './fields.ts';
import { natsStreamAdd, natsStreamEdit } from './nats-command.ts';
import { previewPlacement } from './placement-preview.ts';
import { validateStream } from './validate.ts';
import { readStreamConfig, streamRequest } from './wire.ts';

/** An existing stream, from `STREAM.INFO`. */
export interface CurrentStream {
  /** The raw configuration, with exact integers. */
  readonly config: unknown;
  readonly created: string;
}

/** What is known about the stream's account and cluster. */
export interface StreamEnvironment {
  readonly version: Version | null;
  /** The other streams of the account. */
  readonly streams: readonly ExistingStream[];
  readonly room: PlacementScope;
  /** There may be servers beside those in `room`. */
  readonly isRoomPartial?: boolean;
  /** The servers that have a replica. */
  readonly members: readonly ServerName[];
}

/** Compares a requested stream configuration with the current one (`null` if there is none). */
export function compareStreamConfig(
  text: string,
  present: CurrentStream | null,
  environment: StreamEnvironment,
): ConfigComparison & { readonly edit?: StreamEdit } {
  const { reading, problems } = readRequestedConfig(text, readStreamConfig);
  const current = present === null ? null : readStreamConfig(present.config);
  const reported = {
    present: current && jsonText(streamRequest(current.config, current.unknown)),
    created: present?.created ?? '',
  };
  if (reading === null) return { ...emptyComparison, ...reported, problems };
  const { config } = reading;
  const request = streamRequest(config, mergeUnknownFields(reading.unknown, current?.unknown ?? []));
  // Unknown fields inside a removed part are no longer requested.
  const { unknown } = readStreamConfig(request);
  const context = contextOf(current, environment);
  const effective = effectiveIn(context, config);
  const versions = versionsIn(environment.room.fit.servers.values(), environment.room.domain);
  const marks = current === null ? [] : streamChanges(current.config, effective, environment.version);
  return {
    ...reported,
    name: config.name,
    body: jsonText(request),
    cli: current === null ? natsStreamAdd(config).text : natsStreamEdit(config),
    replicas: Number(effective.replicas),
    replicasNow: current === null ? 0 : Number(current.config.replicas),
    // Current values that cannot be parsed would be lost by any update.
    problems: [
      ...problems,
      ...misreadProblems(current?.misread ?? []),
      ...blockingProblems(streamFields, validateStream(config, context)),
    ],
    ...(current === null ? noChange : changed(current, { config: effective, unknown }, marks)),
    ...(current && { edit: { before: current.config, after: effective, versions } }),
    differing:
      current === null
        ? []
        : differingFields(streamFields, { config: effective, unknown }, current, [
            // Follows the upstream's setting, which may be in an account that is not read.
            ...(config.mirror === null ? [] : (['mirrorDirect'] as const)),
            ...(isLowered(config, effective, current.config, environment) ? (['duplicateWindow'] as const) : []),
          ]),
    candidates: previewPlacement(
      effective,
      environment.room,
      current === null ? [] : environment.members,
    ).candidates.flatMap(({ server, obstacles }) => (obstacles.length === 0 ? [server] : [])),
  };
}

const noChange = { changes: [], seals: false, moves: false } as const;

function contextOf(current: ParsedConfig<StreamConfig> | null, environment: StreamEnvironment): StreamContext {
  const { version, streams, room, isRoomPartial, members: peers } = environment;
  const edited = current === null ? null : { config: current.config, members: peers, consumers: [] };
  return { version, streams, limits: null, room: isRoomPartial ? null : room, edited };
}

/**
 * Whether the server applied a shorter default window than usual. Up to 2.10 it does not report the limit that causes
 * this.
 */
function isLowered(
  requested: StreamConfig,
  usual: StreamConfig,
  reported: StreamConfig,
  { room }: StreamEnvironment,
): boolean {
  const isFilledIn = requested.duplicateWindow === 0 && serverLimits(room) === null;
  return isFilledIn && exceeds(usual.duplicateWindow, reported.duplicateWindow);
}

function changed(
  current: ParsedConfig<StreamConfig>,
  after: Pick<ParsedConfig<StreamConfig>, 'config' | 'unknown'>,
  marks: readonly StreamChange[],
): Pick<ConfigComparison, 'changes' | 'seals' | 'moves'> {
  const { config: before } = current;
  const free = { kind: 'free' } as const;
  return {
    changes: configChanges(
      streamFields,
      current,
      after,
      (field) => marks.find((one) => one.field === field)?.mark ?? free,
    ),
    seals: after.config.sealed && !before.sealed,
    moves: after.config.replicas !== before.replicas || !deepEqual(after.config.placement, before.placement),
  };
}
