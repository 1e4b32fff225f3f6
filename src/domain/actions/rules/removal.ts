/** Applies the calculation in `config/removal` to every kind of command. */
import { add } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { streamName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { Removal } from '#domain/base/removal.ts';
import { anyHas, versionsIn } from '#domain/base/version.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import { upstreamOf } from '#domain/cluster/model/upstreams.ts';
import { removalByPurge, removalOf, uncounted, type ContentChange } from '#domain/config/removal/removal.ts';
import { readRequestedConfig } from '#domain/config/schema/compare-config.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { StreamSourceConfig } from '#domain/config/stream/source-fields.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { accountAndDomainOf } from '#domain/actions/commands/account-of.ts';
import type { PermitContext } from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';
import { cancelMayRemove } from '#domain/actions/preconditions/cancel-risk.ts';
import { expiredIn } from './stream-restore.ts';

type Purge = Pick<Extract<Command, { kind: 'streamPurge' }>, 'filter' | 'upToSequence' | 'keep'>;

const everything: Purge = { filter: null, upToSequence: null, keep: null };

export function withRemoval(plan: Plan, model: ClusterModel, context: PermitContext): Plan {
  const removes = removalIn(plan, model, context);
  const upstreams = newUpstreams(model, plan.command, context.preflight ?? noPreflightResult);
  const isRefused = plan.permit.kind === 'allowed' && upstreams.some((one) => mayEmptyReplica(model, one));
  if (isRefused) return { ...plan, permit: { kind: 'refused', reason: 'upstreamAtRisk' } };
  return removes === undefined ? plan : { ...plan, removes };
}

function mayEmptyReplica({ servers }: ClusterModel, { upstream }: NewUpstream): boolean {
  if (upstream === undefined || upstream.replicas.length < 2) return false;
  const retention = upstream.config?.retention ?? 'interest';
  return retention === 'interest' && anyHas(versionsIn(servers.values(), upstream.domain), 'sourcingDrops');
}

function removalIn({ command, effect }: Plan, model: ClusterModel, context: PermitContext): Removal | undefined {
  const { preflight = noPreflightResult, stored } = context;
  if (command.kind === 'streamPurge') return purgeRemoval(upToSeen(command, context.seen), preflight);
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
  const unseen = newUpstreams(model, command, preflight)
    .filter(({ upstream }) => upstream === undefined)
    .map(({ source }) => ({ ...uncounted, upstreams: [streamName(source.name)] }));
  const expired = command.kind === 'streamRestore' ? expiredIn(command, context.now) : undefined;
  const all: readonly Removal[] = [...removals, ...unseen, ...(expired ? [expired] : [])];
  return all.length === 0 ? undefined : all.reduce(together);
}

function together(a: Removal, b: Removal): Removal {
  return {
    atLeast: add(a.atLeast, b.atLeast),
    atMost: a.atMost === null || b.atMost === null ? null : add(a.atMost, b.atMost),
    upstreams: [...(a.upstreams ?? []), ...(b.upstreams ?? [])],
  };
}

/** A purge leaves the messages that arrive after its plan. One that keeps the newest cannot name a sequence too. */
export function upToSeen<Wanted extends Purge>(
  purge: Wanted,
  seen: Pick<StreamIdentity, 'lastSeq'> | null | undefined,
): Wanted {
  const isOpenEnded = purge.upToSequence === null && purge.keep === null;
  return seen && isOpenEnded ? { ...purge, upToSequence: add(seen.lastSeq, 1) } : purge;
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
  const stream = streamOf(command);
  const change = stream && changeOf(command, preflight, retentionOf(model, stream));
  const sourced = newUpstreams(model, command, preflight).flatMap(({ source, upstream }): StreamContentChange[] => {
    if (upstream === undefined) return [];
    const retention = retentionOf(model, upstream.key);
    const versions = versionsIn(model.servers.values(), upstream.domain);
    return [{ stream: upstream.key, change: { kind: 'sourcing', retention, source, versions } }];
  });
  return [...(stream && change ? [{ stream, change }] : []), ...sourced];
}

function retentionOf(model: ClusterModel, stream: StreamKey): string | null {
  return model.streams.get(stream)?.config?.retention ?? null;
}

interface NewUpstream {
  readonly source: StreamSourceConfig;
  /** `undefined`: it is in another account, or in a domain that the model lacks. */
  readonly upstream: StreamModel | undefined;
}

/** Each once, without those that are known not to exist. */
function newUpstreams(model: ClusterModel, command: Command, preflight: PreflightResult): readonly NewUpstream[] {
  const place = accountAndDomainOf(command);
  if (preflight.kind !== 'streamAgainst' || preflight.comparison.body === null || place === null) return [];
  const present = sourcesOf(preflight.edit?.before);
  const requested = sourcesOf(readRequestedConfig(preflight.comparison.body, readStreamConfig).reading?.config);
  const added = new Map<string, NewUpstream>();
  for (const source of requested) {
    if (present.some((one) => deepEqual(one, source))) continue;
    const { name } = source;
    const external = source.external?.api ?? '';
    const upstream = upstreamOf(model, place, external === '' ? { name } : { name, external }, new Map());
    if (upstream !== undefined || external !== '') added.set(upstream?.key ?? name, { source, upstream });
  }
  return [...added.values()];
}

function sourcesOf(config: StreamConfig | undefined): readonly StreamSourceConfig[] {
  return config === undefined ? [] : [...(config.mirror === null ? [] : [config.mirror]), ...config.sources];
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
