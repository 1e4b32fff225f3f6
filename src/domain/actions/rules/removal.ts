/** Applies the calculation in `config/removal` to every kind of command. */
import { add } from '../../base/count';
import { deepEqual } from '../../base/equality';
import { consumerPlace, streamKey, streamName, streamPlace, type StreamKey } from '../../base/ids';
import type { Removal } from '../../base/removal';
import { lowestVersion } from '../../base/version';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import { removalByPurge, removalOf, uncounted, type ContentChange } from '../../config/removal/removal';
import { readRequestedConfig } from '../../config/schema/compare-config';
import type { StreamConfig } from '../../config/stream/fields';
import { readStreamConfig } from '../../config/stream/wire';
import { accountAndDomainOf } from '../commands/account-of';
import type { PermitContext } from '../commands/action';
import type { Command, Plan } from '../commands/command';
import { noPreflightResult, type PreflightResult } from '../commands/preflight';
import { cancelMayRemove } from '../preconditions/cancel-risk';

type Purge = Pick<Extract<Command, { kind: 'streamPurge' }>, 'filter' | 'upToSequence' | 'keep'>;

const everything: Purge = { filter: null, upToSequence: null, keep: null };

export function withRemoval(plan: Plan, model: ClusterModel, context: PermitContext): Plan {
  const removes = removalIn(plan, model, context);
  return removes === undefined ? plan : { ...plan, removes };
}

function removalIn({ command, effect }: Plan, model: ClusterModel, context: PermitContext): Removal | undefined {
  const { preflight = noPreflightResult, stored } = context;
  if (command.kind === 'streamPurge') return purgeRemoval(command, preflight);
  if (command.kind === 'streamDelete') return purgeRemoval(everything, preflight);
  if (command.kind === 'messageDelete') return { atLeast: 1, atMost: 1 };
  if (command.kind === 'streamCancelMove') {
    const stream = model.streams.get(command.stream);
    return stream && cancelMayRemove(model, stream) ? uncounted : undefined;
  }
  // What a dead server holds cannot be read.
  if (effect.kind === 'serverGoes')
    return effect.lost.length + effect.unknownAccounts.length > 0 ? uncounted : undefined;
  const removals = contentChangesOf(model, command, preflight).flatMap(({ stream, change }) => {
    const removal = removalOf(change, stored?.get(stream) ?? null);
    if (removal === undefined) return [];
    return change.kind === 'sourcing' ? [{ ...removal, upstreams: [streamPlace(stream).name] }] : [removal];
  });
  return removals.length === 0 ? undefined : removals.reduce(together);
}

function together(a: Removal, b: Removal): Removal {
  return {
    atLeast: add(a.atLeast, b.atLeast),
    atMost: a.atMost === null || b.atMost === null ? null : add(a.atMost, b.atMost),
    upstreams: [...(a.upstreams ?? []), ...(b.upstreams ?? [])],
  };
}

export function purgeRemoval({ filter, upToSequence, keep }: Purge, preflight: PreflightResult | undefined) {
  if (preflight?.kind !== 'streamContent') return uncounted;
  const { content } = preflight;
  return removalByPurge({ matching: content.matching, isFiltered: filter !== null, upToSequence, keep }, content);
}

/** A change whose effect on a stream depends on the messages that it stores. */
export interface StreamContentChange {
  readonly stream: StreamKey;
  readonly change: ContentChange;
}

/** At most one for each stream. None if the command is refused because too little is known. */
export function contentChangesOf(
  model: ClusterModel,
  command: Command,
  preflight: PreflightResult,
): readonly StreamContentChange[] {
  const stream = 'consumer' in command ? consumerPlace(command.consumer).stream : 'stream' in command && command.stream;
  const change = stream && changeOf(command, preflight, retentionOf(model, stream));
  return [...(stream && change ? [{ stream, change }] : []), ...newUpstreams(model, command, preflight)];
}

function retentionOf(model: ClusterModel, stream: StreamKey): string | null {
  return model.streams.get(stream)?.config?.retention ?? null;
}

/** An upstream in another account or domain cannot be read. */
function newUpstreams(model: ClusterModel, command: Command, preflight: PreflightResult) {
  const place = accountAndDomainOf(command);
  if (preflight.kind !== 'streamAgainst' || preflight.comparison.body === null || place === null) return [];
  const present = localSources(preflight.edit?.before);
  const requested = localSources(readRequestedConfig(preflight.comparison.body, readStreamConfig).reading?.config);
  const version = lowestVersion(model.servers.values());
  const added = requested.filter((source) => !present.some((one) => deepEqual(one, source)));
  return [...new Map(added.map((source) => [source.name, source])).values()].flatMap(
    (source): StreamContentChange[] => {
      const stream = streamKey(place.domain, place.account, streamName(source.name));
      const change = { kind: 'sourcing', retention: retentionOf(model, stream), source, version } as const;
      return model.streams.has(stream) ? [{ stream, change }] : [];
    },
  );
}

function localSources(config: StreamConfig | undefined) {
  const sources = config === undefined ? [] : [...(config.mirror === null ? [] : [config.mirror]), ...config.sources];
  return sources.filter(({ external }) => external === null);
}

function changeOf(command: Command, preflight: PreflightResult, retention: string | null): ContentChange | null {
  const { kind } = command;
  if (kind === 'streamUpdate')
    return preflight.kind === 'streamAgainst' && preflight.edit ? { kind, ...preflight.edit } : null;
  if (preflight.kind === 'consumerAgainst' && preflight.edit) {
    const { before: config, after } = preflight.edit;
    const { facts } = preflight;
    if (config === null || facts === null) return { kind: 'consumerCreate', retention, config: after };
    return { kind: 'consumerUpdate', retention, consumer: { config, facts }, after };
  }
  const consumer = preflight.kind === 'consumer' ? preflight : null;
  if (kind === 'consumerDelete') return { kind, retention, consumer };
  if (kind !== 'consumerReset' || consumer === null) return null;
  return { kind, retention, consumer, to: command.sequence ?? add(consumer.facts.ackFloor.streamSeq, 1) };
}
