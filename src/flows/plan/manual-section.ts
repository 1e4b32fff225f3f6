import type { Command } from '#domain/actions/commands/command.ts';
import type { Handover } from '#domain/handovers/handover.ts';
import type { ManualSection } from '#text/manual.ts';

const ofCommands: Readonly<Partial<Record<Command['kind'], ManualSection>>> = {
  clientNudge: 'clients',
  clientClose: 'clients',
  streamPeerRemove: 'positions',
  streamMove: 'moves',
  streamCancelMove: 'moves',
  streamScale: 'moves',
  streamUpdate: 'removals',
  streamPurge: 'removals',
  streamDelete: 'removals',
  messageDelete: 'removals',
  consumerUpdate: 'removals',
  consumerDelete: 'removals',
  consumerReset: 'removals',
  streamRestore: 'restore',
  metaRescue: 'rescue',
  serverRemove: 'replace',
  serverEvacuate: 'maintenance',
};

export const commandSection = ({ kind }: Command): ManualSection => ofCommands[kind] ?? 'plans';

export const handoverSection = ({ kind }: Pick<Handover, 'kind'>): ManualSection =>
  kind === 'convert' ? 'convert' : 'failover';
