import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import { notUnicode, type StartFailure } from '#service/failure.ts';
import { readSmallFile } from '#service/nats/small-file.ts';
import type { Terminal } from '#service/terminal.ts';
import { watch, type Watched } from './watched.ts';

/** A kind of file with one entry a line, each with a name. */
export interface EntryFormat<T> {
  /** In messages, such as "password file". */
  readonly what: string;
  /** What to do about a faulty line. */
  readonly advice: string;
  /** A fault continues "Line 3 of the file…". It never quotes the line, which may hold a password. */
  readonly readLine: (line: string) => Result<readonly [name: string, entry: T], string>;
  /** Finds the lines that are valid, but probably do not do what their author meant. `labels`: of the clusters. */
  readonly doubtsIn: (file: EntryFile<T>, labels: readonly string[]) => readonly LineDoubt[];
}

export interface LineDoubt {
  /** The index of the line. */
  readonly at: number;
  /** Continues "Line 3 of the file…", as a fault does, and ends with what to do. */
  readonly text: string;
}

export type Entries<T> = ReadonlyMap<string, T>;

export interface EntryFile<T> {
  /** Including comments. */
  readonly lines: readonly string[];
  readonly entries: Entries<T>;
  /** The index of each name's line. */
  readonly places: ReadonlyMap<string, number>;
}

/** One faulty line makes the whole file invalid, because it may have been meant to take rights away. */
export function readEntryFile<T>(path: string, format: EntryFormat<T>): Result<EntryFile<T>, StartFailure> {
  const file = readSmallFile(path, format.what);
  if (!file.ok) return file;
  const text = unicodeText(file.value);
  if (text === null) return err(notUnicode(`The ${format.what} ${path}`));
  const lines = text.trim() === '' ? [] : text.trimEnd().split(/\r\n?|\n/);
  const [entries, places] = [new Map<string, T>(), new Map<string, number>()];
  for (const [at, line] of lines.entries()) {
    const content = line.replace(/(^|\s)#.*/, '').trim();
    if (content === '') continue;
    const fail = (fault: string, next = format.advice) =>
      err({ problem: aboutLine(path, format.what, at, fault), next });
    const read = format.readLine(content);
    if (!read.ok) return fail(read.error);
    const [name, entry] = read.value;
    const earlier = places.get(name);
    if (earlier !== undefined) return fail(`repeats the name of line ${String(earlier + 1)}`, 'Remove one of them.');
    entries.set(name, entry);
    places.set(name, at);
  }
  return ok({ lines, entries, places });
}

export function watchEntries<T>(
  path: string,
  format: EntryFormat<T>,
  labels: readonly string[],
  terminal: Pick<Terminal, 'warn'>,
): Result<Watched<Entries<T>>, StartFailure> {
  const read = () => {
    const file = readEntryFile(path, format);
    if (!file.ok) return file;
    for (const { at, text } of format.doubtsIn(file.value, labels))
      terminal.warn(aboutLine(path, format.what, at, text));
    return ok(file.value.entries);
  };
  return watch({ paths: [path], read, meanwhile: 'Until it is corrected, it lets nobody in.' }, terminal);
}

function aboutLine(path: string, what: string, at: number, text: string): string {
  return `Line ${String(at + 1)} of the ${what} ${path} ${text}.`;
}
