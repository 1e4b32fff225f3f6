import { create, equals } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema, type FileDescriptorProto } from '@bufbuild/protobuf/wkt';
import { type Result, err, ok } from '#lib/result.ts';
import { decodeText, hasNul } from '#lib/unicode-text.ts';
import { storedFiles, isWellKnown, filesInSet, storedText, registryOf } from './descriptor-set.ts';
import { messagesOf, baseName, linkFiles } from './link-files.ts';
import { lineNaming, parseProto } from './parse-proto.ts';
import type { SchemaFault } from './schema-fault.ts';
import { maxDescriptorsLength, maxSchemaBytes } from './schemas.ts';

/** A `.proto` file or a descriptor set, as a person has chosen it. */
export type SchemaFile = Pick<File, 'name' | 'size' | 'arrayBuffer'>;

/** Parsing keeps the page busy. A descriptor set may be larger, because it often holds all comments too. */
const maxFileBytes = { text: 1024 * 1024, set: 16 * 1024 * 1024 } as const;

/** A file as it is stored, with its text if it has just been parsed. */
interface ReadFile {
  readonly file: FileDescriptorProto;
  readonly text?: string;
}

/** Returns an account's descriptors with these files, each in place of its earlier version. */
export async function addSchemaFiles(
  descriptors: string,
  chosen: readonly SchemaFile[],
): Promise<Result<string, SchemaFault>> {
  const added: ReadFile[] = [];
  for (const one of chosen) {
    const read = await readSchemaFile(one);
    if (!read.ok) return read;
    for (const { file, ...rest } of read.value) {
      const kept = essentialsOf(file);
      if (isWellKnown(kept)) continue;
      const isRepeated = added.some((other) => equals(FileDescriptorProtoSchema, other.file, kept));
      if (!isRepeated) added.push({ ...rest, file: kept });
    }
  }
  const addedFiles = added.map(({ file }) => file);
  const remaining = storedFiles(descriptors).filter((file) => !isEarlierVersion(file, addedFiles));
  const files = new Map<string, ReadFile>(remaining.map((file) => [file.name, { file }]));
  for (const one of added) {
    one.file.name = freeName(one.file.name, files);
    files.set(one.file.name, one);
  }
  const stored = compile([...files.values()].map(({ file }) => file));
  if (stored.ok || !('name' in stored.error)) return stored;
  const { file, name, kind } = stored.error;
  const written = kind === 'duplicate' ? name.slice(name.lastIndexOf('.') + 1) : name;
  return err({ ...stored.error, line: lineNaming(files.get(file)?.text ?? '', written) });
}

/** Files of different folders can have one name and package, so only their types tell them apart. */
function isEarlierVersion(stored: FileDescriptorProto, added: readonly FileDescriptorProto[]): boolean {
  const ofPackage = added.filter((file) => file.package === stored.package);
  if (!ofPackage.some(({ name }) => withoutNumber(name) === withoutNumber(stored.name))) return false;
  const addedTypes = new Set(ofPackage.flatMap(typesOf));
  const storedTypes = typesOf(stored);
  return storedTypes.length === 0 || storedTypes.some((name) => addedTypes.has(name));
}

function typesOf({ messageType, enumType }: FileDescriptorProto): readonly string[] {
  return [...messageType, ...enumType].map(({ name }) => name);
}

function freeName(name: string, taken: ReadonlyMap<string, unknown>): string {
  let free = name;
  for (let number = 2; taken.has(free); number += 1) free = `${name} (${String(number)})`;
  return free;
}

function withoutNumber(name: string): string {
  return name.replace(/ \(\d+\)$/, '');
}

/** Fails if another file uses its types. */
export function removeSchemaFile(descriptors: string, name: string): Result<string, SchemaFault> {
  return compile(storedFiles(descriptors).filter((file) => file.name !== name));
}

async function readSchemaFile(chosen: SchemaFile): Promise<Result<readonly ReadFile[], SchemaFault>> {
  const place = { file: chosen.name, line: null };
  const isText = /\.proto(\.txt)?$/i.test(chosen.name);
  const limit = maxFileBytes[isText ? 'text' : 'set'];
  if (chosen.size > limit) return err({ kind: 'fileTooLarge', ...place, limit });
  const buffer = await chosen.arrayBuffer().catch(() => null);
  if (buffer === null) return err({ kind: 'notSchema', ...place });
  const bytes = new Uint8Array(buffer);
  const set = filesInSet(bytes);
  if (set?.[0] && set.every(({ name }) => name.endsWith('.proto'))) return ok(set.map((file) => ({ file })));
  if (!isText) return err({ kind: 'notSchema', ...place });
  const text = decodeText(bytes).replace(/\r\n?/g, '\n');
  if (hasNul(text)) return err({ kind: 'notUnicode', ...place });
  const parsed = parseProto(chosen.name, text);
  return parsed.ok ? ok([{ file: parsed.value, text }]) : parsed;
}

/** Names a file by its package, so that it is the same file wherever it was chosen from. Drops what no body needs. */
function essentialsOf(file: FileDescriptorProto): FileDescriptorProto {
  const { package: inPackage, syntax, edition, dependency, messageType, enumType, options } = file;
  for (const [, message] of messagesOf(file)) message.extension = [];
  return create(FileDescriptorProtoSchema, {
    name: [...inPackage.split('.').filter(Boolean), baseName(file.name)].join('/'),
    package: inPackage,
    syntax,
    dependency,
    messageType,
    enumType,
    ...(syntax === 'editions' && { edition }),
    ...(options?.features && { options: { features: options.features } }),
  });
}

function compile(files: readonly FileDescriptorProto[]): Result<string, SchemaFault> {
  const linked = linkFiles(files);
  if (!linked.ok) return linked;
  const place = { file: files.at(-1)?.name ?? '', line: null };
  const text = storedText(linked.value);
  if (text.length > maxDescriptorsLength) return err({ kind: 'allTooLarge', ...place, limit: maxSchemaBytes });
  try {
    registryOf(linked.value);
    return ok(text);
  } catch (error) {
    return err({ kind: 'invalid', ...place, detail: error instanceof Error ? error.message : '' });
  }
}
