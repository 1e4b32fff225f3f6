/** Applies the calculation in `config/removal` to every kind of command. */
import { add } from '../../base/count';
import { consumerPlace, type StreamKey } from '../../base/ids';
import type { Removal } from '../../base/removal';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import { removalByPurge, removalOf, uncounted, type ContentChange } from '../../config/removal/removal';
import type { PermitContext } from '../commands/action';
import type { Command, Plan } from '../commands/command';
import { noPreflightResult, type PreflightResult } from '../commands/preflight';

type Purge = Pick<Extract<Command, { kind: 'streamPurge' }>, 'filter' | 'upToSequence' | 'keep'>;

const everything: Purge = { filter: null, upToSequence: null, keep: null };

export function withRemoval(plan: Plan, model: ClusterModel, context: PermitContext): Plan {
  const removes = removalIn(plan, model, context);
  return removes === undefined ? plan : { ...plan, removes };
}

function removalIn({ command, effect }: Plan, model: ClusterModel, context: PermitContext): Removal | undefined {
  const { preflight = noPreflightResult, stored = null } = context;
  if (command.kind === 'streamPurge') return purgeRemoval(command, preflight);
  if (command.kind === 'streamDelete') return purgeRemoval(everything, preflight);
  if (command.kind === 'messageDelete') return { atLeast: 1, atMost: 1 };
  // What a dead server holds cannot be read.
  if (effect.kind === 'serverGoes')
    return effect.lost.length + effect.unknownAccounts.length > 0 ? uncounted : undefined;
  const edited = contentChangeOf(model, command, preflight);
  return edited === null ? undefined : removalOf(edited.change, stored);
}

export function purgeRemoval({ filter, upToSequence, keep }: Purge, preflight: PreflightResult | undefined) {
  if (preflight?.kind !== 'streamContent') return uncounted;
  const { content } = preflight;
  return removalByPurge({ matching: content.matching, isFiltered: filter !== null, upToSequence, keep }, content);
}

/** A change whose effect on a stream depends on the messages that it stores. */
interface StreamContentChange {
  readonly stream: StreamKey;
  readonly change: ContentChange;
}

/** `null`: the command changes no setting and no consumer's position, or is refused because too little is known. */
export function contentChangeOf(
  model: ClusterModel,
  command: Command,
  preflight: PreflightResult,
): StreamContentChange | null {
  const stream = 'consumer' in command ? consumerPlace(command.consumer).stream : 'stream' in command && command.stream;
  if (stream === false) return null;
  const change = changeOf(command, preflight, model.streams.get(stream)?.config?.retention ?? null);
  return change && { stream, change };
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
