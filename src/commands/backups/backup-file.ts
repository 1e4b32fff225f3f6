import type { AccountQueries } from '#contract/contract.ts';
import { ArchiveCheck } from '#domain/backups/archive-check.ts';
import type { ArchiveContents, ArchiveFormat } from '#domain/backups/archive-reader.ts';
import { maxBackupJsonBytes, type BackupFault, type BackupFolder, type ChosenFile } from '#domain/backups/backup.ts';
import { maxBackupBytes, type FileSource } from '#domain/base/files.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { descriptionFamily, type BackupDescription } from '#wire/ops/backup.ts';
import { backupsAmong, partsOf } from './backup-folders.ts';

/** A selected backup, with its description parsed. */
export interface BackupFile {
  readonly description: BackupDescription;
  readonly data: FileSource;
}

interface CheckedData extends ArchiveContents {
  readonly consumerSettings: readonly JsonObject[];
}

/** Bytes per read. */
const readSize = 256 * 1024;

export async function readBackup({
  files,
}: AccountQueries['readBackup']['args']): Promise<Result<AccountQueries['readBackup']['value'], never>> {
  const found = await fromDisk(() => backupsAmong(files));
  if (found.ok && found.value.length > 1) return ok({ several: found.value });
  const file = found.ok ? await openFound(found.value) : found;
  if (!file.ok) return ok({ fault: file.error });
  const { description, data } = file.value;
  const format = await formatOf(data);
  return ok(format.ok ? { facts: { ...description, format: format.value, size: data.size } } : { fault: format.error });
}

/** Opens one backup, in any format that this console or the `nats` CLI writes. */
export async function openBackup(files: readonly ChosenFile[]): Promise<Result<BackupFile, BackupFault>> {
  const found = await fromDisk(() => backupsAmong(files));
  return found.ok ? openFound(found.value) : found;
}

async function openFound([one, another]: readonly BackupFolder[]): Promise<Result<BackupFile, BackupFault>> {
  if (one === undefined) return err('nothing');
  if (another !== undefined) return err('mixed');
  const parts = partsOf(one);
  if (!parts.ok) return parts;
  const { description: text, data } = parts.value;
  // The CLI writes the description last, after all data has arrived.
  if (text.size === 0) return err('unfinished');
  if (text.size > maxBackupJsonBytes) return err('notDescription');
  if (data.size > maxBackupBytes) return err('tooLarge');
  return fromDisk(async () => {
    const description = descriptionFamily.read(new Uint8Array(await text.arrayBuffer()));
    return description.ok ? ok({ description: description.value, data }) : err('notDescription');
  });
}

/** Reads the data to the end, so that no part of a damaged backup is sent. `null`: aborted. */
export async function checkData(
  data: FileSource,
  signal: AbortSignal,
  onProgress: (bytes: number) => void,
): Promise<Result<CheckedData | null, BackupFault>> {
  const check = new ArchiveCheck();
  return fromDisk(async () => {
    for (let at = 0; at < data.size; at += readSize) {
      if (signal.aborted) return ok(null);
      if (!check.push(new Uint8Array(await data.slice(at, at + readSize).arrayBuffer()))) break;
      onProgress(Math.min(at + readSize, data.size));
    }
    const contents = check.end();
    return contents.ok ? ok({ ...contents.value, consumerSettings: check.consumers }) : contents;
  });
}

/** Detects the format from the first bytes. */
async function formatOf(data: FileSource): Promise<Result<ArchiveFormat, BackupFault>> {
  const check = new ArchiveCheck();
  return fromDisk(async () => {
    for (let at = 0; at < data.size; at += readSize) {
      const canContinue = check.push(new Uint8Array(await data.slice(at, at + readSize).arrayBuffer()));
      const { format } = check.progress;
      if (format !== null) return ok(format);
      if (!canContinue) break;
    }
    const end = check.end();
    return err(end.ok ? 'notArchive' : end.error);
  });
}

/** A selected file may disappear from disk at any time. */
async function fromDisk<T>(read: () => Promise<Result<T, BackupFault>>): Promise<Result<T, BackupFault>> {
  try {
    return await read();
  } catch {
    return err('unreadable');
  }
}
