import type { StreamKey } from '../../base/ids';
import type { Command } from './command';

/**
 * Scaling to `replicas` by way of the leader's replica alone, so that all others are built anew. A page carries it out as
 * two commands; the engine never receives it.
 */
type Rebuild = Extract<Command, { kind: 'streamScale' }> & { readonly isRebuild: true };

export function rebuildOf(stream: StreamKey, replicas: number): Rebuild {
  return { kind: 'streamScale', stream, replicas, isRebuild: true };
}

export function isRebuild(command: Command): command is Rebuild {
  return 'isRebuild' in command;
}
