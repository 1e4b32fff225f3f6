import { protoCamelCase } from '@bufbuild/protobuf/reflect';
import {
  FieldDescriptorProto_Type as FieldType,
  type DescriptorProto,
  type FileDescriptorProto,
} from '@bufbuild/protobuf/wkt';
import { type Result, err, ok } from '#lib/result.ts';
import { wellKnownFiles } from './descriptor-set.ts';
import type { SchemaFault } from './schema-fault.ts';

/*
 * A browser tells the name of a chosen file, but not its place among the others, so import paths cannot be followed.
 * A type is therefore looked up in all files, by the scoping rules of the language. An import is missed only if a type
 * of it is, which spares people the files that define nothing but options.
 */

interface Declaration {
  readonly file: FileDescriptorProto;
  readonly type: FieldType.MESSAGE | FieldType.ENUM;
}

/** Gives each field the full name of its type, and returns the files so that each comes after those that it uses. */
export function linkFiles(files: readonly FileDescriptorProto[]): Result<readonly FileDescriptorProto[], SchemaFault> {
  const declared = new Map<string, Declaration>();
  for (const file of [...wellKnownFiles, ...files])
    for (const [name, type] of declarationsOf(file)) {
      const other = declared.get(name)?.file.name;
      if (other !== undefined)
        return err({ kind: 'duplicate', file: file.name, line: null, name: name.slice(1), other });
      declared.set(name, { file, type });
    }
  const uses = new Map<FileDescriptorProto, readonly FileDescriptorProto[]>();
  for (const file of files) {
    const used = resolveFields(file, declared);
    if (!used.ok)
      return err({
        kind: 'unknownType',
        file: file.name,
        line: null,
        name: used.error,
        imports: missingImports(file, files),
      });
    uses.set(file, used.value);
  }
  const ordered = new Set(wellKnownFiles);
  while (uses.size > 0) {
    const ready = [...uses].filter(([, used]) => used.every((one) => ordered.has(one)));
    if (ready.length === 0) return err({ kind: 'circle', file: [...uses.keys()][0]?.name ?? '', line: null });
    for (const [file, used] of ready) {
      file.dependency = used.map(({ name }) => name);
      ordered.add(file);
      uses.delete(file);
    }
  }
  return ok([...ordered].slice(wellKnownFiles.length));
}

const scopeOf = (file: FileDescriptorProto) => (file.package === '' ? '' : `.${file.package}`);

/** Each with its full name, including the nested ones. */
export function messagesOf(file: FileDescriptorProto): readonly (readonly [string, DescriptorProto])[] {
  const within = (scope: string, messages: readonly DescriptorProto[]): ReturnType<typeof messagesOf> =>
    messages.flatMap((one) => [
      [`${scope}.${one.name}`, one] as const,
      ...within(`${scope}.${one.name}`, one.nestedType),
    ]);
  return within(scopeOf(file), file.messageType);
}

function declarationsOf(file: FileDescriptorProto) {
  const messages = messagesOf(file);
  const enums = [[scopeOf(file), file] as const, ...messages].flatMap(([scope, { enumType }]) =>
    enumType.map(({ name }) => [`${scope}.${name}`, FieldType.ENUM] as const),
  );
  return [...messages.map(([name]) => [name, FieldType.MESSAGE] as const), ...enums];
}

/** Returns the other files that it uses, or the name of a type that no file has. */
function resolveFields(
  file: FileDescriptorProto,
  declared: ReadonlyMap<string, Declaration>,
): Result<readonly FileDescriptorProto[], string> {
  const used = new Set<FileDescriptorProto>();
  for (const [scope, message] of messagesOf(file))
    for (const field of message.field) {
      field.jsonName ||= protoCamelCase(field.name);
      if (field.typeName === '') continue;
      const name = meaningsOf(field.typeName, scope).find((one) => declared.has(one)) ?? '';
      const found = declared.get(name);
      if (found === undefined) return err(field.typeName);
      field.typeName = name;
      if (field.type !== FieldType.GROUP) field.type = found.type;
      if (found.file !== file) used.add(found.file);
    }
  return ok([...used]);
}

/** The full names that a written name can stand for, from the innermost scope outwards. */
function meaningsOf(name: string, scope: string): readonly string[] {
  if (name.startsWith('.')) return [name];
  const parts = scope.split('.');
  return parts.map((_, dropped) => [...parts.slice(0, parts.length - dropped), name].join('.'));
}

export const baseName = (path: string) => path.slice(path.lastIndexOf('/') + 1);

function missingImports(file: FileDescriptorProto, files: readonly FileDescriptorProto[]): readonly string[] {
  const known = new Set([...wellKnownFiles, ...files].filter((one) => one !== file).map(({ name }) => baseName(name)));
  return file.dependency.filter((path) => !known.has(baseName(path)));
}
