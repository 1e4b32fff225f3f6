import type { StreamKey } from '#domain/base/ids.ts';
import type { Command } from './command.ts';

/** A repair that ends with this many intact replicas. A page carries it out as other commands; the engine never receives it. */
type Rebuild = Extract<Command, { kind: 'streamScale' }> & { readonly isRebuild: true };

export function rebuildOf(stream: StreamKey, replicas: number): Rebuild {
  return { kind: 'streamScale', stream, replicas, isRebuild: true };
}

export function isRebuild(command: Command): command is Rebuild {
  return 'isRebuild' in command;
}
