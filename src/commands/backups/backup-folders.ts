import type { BackupFault, BackupFolder, ChosenFile } from '#domain/backups/backup.ts';
import { readTarHeader, tarBlock, tarPadding } from '#domain/backups/tar.ts';
import type { FileSource } from '#domain/base/files.ts';
import { err, ok, type Result } from '#lib/result.ts';

/** Maximum tar entries to inspect. Enough for an account with several thousand streams. */
const maxTarEntries = 20_000;

/**
 * Backup files are recognised by extension, because browsers insert a number before it if the name is taken
 * (`stream.tar (1).s2`). Dotfiles are left by desktop environments.
 */
const isDescription = hasExtension('json');
const isData = hasExtension('s2');
const isTar = hasExtension('tar');
const isCompressed = hasExtension('zip|t?gz|bz2|xz|zst|7z|rar');

/**
 * Finds the backups among the files: each folder with data and each tar is one. A single tar is treated as a folder.
 */
export async function backupsAmong(
  files: readonly ChosenFile[],
): Promise<Result<readonly BackupFolder[], BackupFault>> {
  const [only] = files;
  if (files.length === 1 && only !== undefined && !isDescription(only) && !isData(only)) {
    if (isCompressed(only)) return err('packed');
    const entries = await entriesOf(only.content);
    return entries.ok ? backupsAmong(entries.value) : entries;
  }
  const folders = Map.groupBy(
    files.filter((one) => isDescription(one) || isData(one) || isTar(one)),
    (file) => (isTar(file) ? file.name : file.name.slice(0, Math.max(0, file.name.lastIndexOf('/')))),
  );
  const all = [...folders].map(([name, content]) => ({ name, files: content }));
  const whole = all.filter((folder) => folder.files.some((file) => isData(file) || isTar(file)));
  const [one, another] = whole;
  if (one !== undefined && another === undefined && one.files.every(isTar)) return backupsAmong(one.files);
  return ok((whole.length > 0 ? whole : all).sort((a, b) => a.name.localeCompare(b.name)));
}

/** Picks the two files of a backup from its folder. */
export function partsOf({
  files,
}: BackupFolder): Result<{ readonly description: FileSource; readonly data: FileSource }, BackupFault> {
  const [description, otherDescription] = files.filter(isDescription);
  const [data, otherData] = files.filter(isData);
  if (description === undefined) return err('noDescription');
  if (data === undefined) return err('noData');
  if (otherDescription !== undefined || otherData !== undefined) return err('mixed');
  return ok({ description: description.content, data: data.content });
}

async function entriesOf(tar: FileSource): Promise<Result<readonly ChosenFile[], BackupFault>> {
  const entries: ChosenFile[] = [];
  let at = 0;
  for (let count = 0; at + tarBlock <= tar.size; count += 1) {
    if (count === maxTarEntries) return err('mixed');
    const head = readTarHeader(new Uint8Array(await tar.slice(at, at + tarBlock).arrayBuffer()));
    if (head === null) return err(count === 0 ? 'notArchive' : 'damaged');
    if (head.kind === 'end') break;
    at += tarBlock;
    if (at + head.size > tar.size) return err('cut');
    if (head.kind === 'file') entries.push({ name: head.name, content: tar.slice(at, at + head.size) });
    at += head.size + tarPadding(head.size);
  }
  return entries.length === 0 ? err('notArchive') : ok(entries);
}

function hasExtension(ends: string): (file: ChosenFile) => boolean {
  const pattern = new RegExp(`(^|/)[^./][^/]*\\.(${ends})$`, 'i');
  return ({ name }) => pattern.test(name);
}
