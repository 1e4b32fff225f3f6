export interface DroppedFile {
  /** Includes dropped folders, as in `ORDERS/backup.json`. */
  readonly name: string;
  readonly content: File;
}

/**
 * Returns the dropped files, including the contents of folders, for which `DataTransfer.files` has only a name. Must be
 * called during the drop event. Returns `null` for more than `maxFiles` files, and rejects if the disk cannot be read.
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

/** Browsers return entries in batches and end with an empty one. */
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
