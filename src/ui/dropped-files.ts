export interface DroppedFile {
  /** With the folders that were dropped, as `ORDERS/backup.json`. */
  readonly name: string;
  readonly content: File;
}

/**
 * What was dropped, with all that is in folders: of those `DataTransfer.files` holds a name only. Asked for while the event
 * is handled; `null`: more than `most` files. Rejects where the disk does not give them.
 */
export async function droppedFiles(
  { items, files }: Pick<DataTransfer, 'items' | 'files'>,
  maxFiles: number,
): Promise<readonly DroppedFile[] | null> {
  const entries = [...items].map((item) => item.webkitGetAsEntry());
  if (!entries.some((entry) => entry !== null && isFolder(entry))) return namedFiles(files);
  const found: DroppedFile[] = [];
  const open = entries.filter((entry) => entry !== null);
  for (let entry = open.pop(); entry !== undefined; entry = open.pop()) {
    if (isFolder(entry)) open.push(...(await entriesOf(entry)));
    else if (isFile(entry)) found.push({ name: entry.fullPath.replace(/^\//, ''), content: await contentOf(entry) });
    if (found.length + open.length > maxFiles) return null;
  }
  return found;
}

export function namedFiles(files: FileList): readonly DroppedFile[] {
  return [...files].map((file) => ({ name: file.name, content: file }));
}

/** Browsers tell some at a time, and none at the end. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const some = await new Promise<readonly FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (some.length === 0) return all;
    all.push(...some);
  }
}

const contentOf = (entry: FileSystemFileEntry) => new Promise<File>((resolve, reject) => entry.file(resolve, reject));

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;
const isFile = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile;
