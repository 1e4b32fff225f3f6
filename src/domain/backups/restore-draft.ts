import type { Command } from '#domain/actions/commands/command.ts';
import type { AccountId, DomainName } from '#domain/base/ids.ts';
import { hasFeature, isKnownToLack, type Version } from '#domain/base/version.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { readStreamConfig, streamRequest } from '#domain/config/stream/wire.ts';
import { settingsWhere } from '#domain/copying/settings.ts';
import type { BackupFacts } from './backup.ts';

/** The settings that can be changed when restoring a stream. */
export interface RestoreDraft {
  readonly name: string;
  /**
   * For a renamed stream: keep the backup's subjects, or use just the new name so that it can coexist with the
   * original.
   */
  readonly subjects: 'kept' | 'own';
  readonly replicas: number;
  readonly keepsPlacement: boolean;
}

export type RestoreCommand = Extract<Command, { kind: 'streamRestore' }>;

/** Starts from the backup's settings, or from those of the previous attempt. */
export function restoreDraftOf({ config }: BackupFacts, before: RestoreCommand | null = null): RestoreDraft {
  const draft = {
    name: config.name,
    subjects: 'kept',
    replicas: Number(config.replicas),
    keepsPlacement: true,
  } as const;
  if (before === null) return draft;
  const { name, subjects, replicas, placement } = readStreamConfig(parsed(before.config)).config;
  const isOwn = name !== config.name && subjects.length === 1 && subjects[0] === name;
  return {
    ...{ name, subjects: isOwn ? 'own' : 'kept', replicas: Number(replicas) },
    keepsPlacement: placement !== null || config.placement === null,
  };
}

/** Whether this is the backup that the restore used. The state includes the times of the first and last message. */
export function isBackupOf({ config, state }: BackupFacts, { original, state: before }: RestoreCommand): boolean {
  return config.name === original && state === before;
}

const parsed = (text: string): unknown => JSON.parse(text);

/**
 * Before 2.15 a backup consists of store files whose checksums are keyed by the stream name, so servers reject another
 * name.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/filestore.go#L486
 */
export function mayRename({ format }: Pick<BackupFacts, 'format'>): boolean {
  return format === 'messages';
}

/** Whether the backup is too new for the servers. `lowest` is `null` if their version is unknown. */
export function isTooNew({ format }: Pick<BackupFacts, 'format'>, lowest: Version | null): boolean {
  return format === 'messages' && isKnownToLack(lowest, 'messageBackups');
}

/** Whether the servers verify each message as they send it, which makes a prior check unnecessary. */
export function checksWhileSending(lowest: Version | null): boolean {
  return hasFeature(lowest, 'messageBackups');
}

/** Before 2.15 only file-based streams can be backed up. */
export function isBackupUnsupported(storage: string | null, lowest: Version | null): boolean {
  return storage === 'memory' && isKnownToLack(lowest, 'messageBackups');
}

export function restoreCommand(
  facts: BackupFacts,
  draft: RestoreDraft,
  place: { readonly account: AccountId; readonly domain: DomainName },
): Extract<Command, { kind: 'streamRestore' }> {
  const { config, unknown, state, holding } = facts;
  const changed = {
    ...(draft.name === config.name ? config : copyOf(config, draft)),
    replicas: draft.replicas,
    placement: draft.keepsPlacement ? config.placement : null,
  };
  const text = jsonText(streamRequest(changed, unknown));
  return { ...place, kind: 'streamRestore', config: text, original: config.name, state, holding };
}

/**
 * A stream under another name must not copy or publish what the original does, nor bear the marks that Conclave has left
 * on the original. One that takes no messages from applications is there to be read, and keeps even the oldest.
 */
function copyOf(config: StreamConfig, { name, subjects }: RestoreDraft): StreamConfig {
  const metadata = Object.fromEntries(Object.entries(config.metadata).filter(([key]) => !key.startsWith('conclave.')));
  const dropped = settingsWhere(({ restore }) => restore === 'dropped');
  const kept = Object.entries(streamRequest(config)).filter(([setting]) => !dropped.includes(setting));
  const copy = { ...readStreamConfig(Object.fromEntries(kept)).config, name, metadata };
  return subjects === 'own' || config.subjects.length === 0 ? { ...copy, subjects: [name], maxAge: 0 } : copy;
}
