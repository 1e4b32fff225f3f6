import { create, fromJson } from '@bufbuild/protobuf';
import {
  DescriptorProtoSchema,
  Edition,
  EnumDescriptorProtoSchema,
  FeatureSetSchema,
  FieldDescriptorProtoSchema,
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as FieldType,
  FileDescriptorProtoSchema,
  type DescriptorProto,
  type EnumDescriptorProto,
  type FieldDescriptorProto,
  type FileDescriptorProto,
} from '@bufbuild/protobuf/wkt';
import protobuf, { type Enum, type FieldBase, type Namespace, type ReflectionObject, type Type } from 'protobufjs';
import { isRecord } from '#lib/is-record.ts';
import { type Result, ok, err } from '#lib/result.ts';
import { parse } from './parser.ts';
import type { SchemaFault } from './schema-fault.ts';

/*
 * protobufjs only parses here. Whatever else it does, even resolving a name, generates code, which the security policy
 * of the pages forbids. So its result is turned into a descriptor, in which the names of types are still as written.
 */

const scalars: ReadonlyMap<string, FieldType> = new Map(
  Object.entries({
    double: FieldType.DOUBLE,
    float: FieldType.FLOAT,
    bool: FieldType.BOOL,
    string: FieldType.STRING,
    bytes: FieldType.BYTES,
    int32: FieldType.INT32,
    uint32: FieldType.UINT32,
    sint32: FieldType.SINT32,
    int64: FieldType.INT64,
    uint64: FieldType.UINT64,
    sint64: FieldType.SINT64,
    fixed32: FieldType.FIXED32,
    sfixed32: FieldType.SFIXED32,
    fixed64: FieldType.FIXED64,
    sfixed64: FieldType.SFIXED64,
  }),
);

/** Reads the messages and enums of a `.proto` file. Services, extensions and custom options say nothing about a body. */
export function parseProto(name: string, text: string): Result<FileDescriptorProto, SchemaFault> {
  try {
    const { root, package: inPackage = '', imports = [] } = parse(text);
    const [, syntax = 'proto2'] = /\b(?:syntax|edition)\s*=\s*["'](\w+)["']/.exec(text.replace(comments, '')) ?? [];
    const editions = { '2023': Edition.EDITION_2023, '2024': Edition.EDITION_2024 };
    const { messages, enums } = typesIn(inPackage === '' ? root : root.define(inPackage));
    return ok(
      create(FileDescriptorProtoSchema, {
        name,
        package: inPackage,
        dependency: imports,
        messageType: messages,
        enumType: enums,
        ...(syntax === '2023' || syntax === '2024' ? { syntax: 'editions', edition: editions[syntax] } : { syntax }),
      }),
    );
  } catch (error) {
    const [, detail = '', line] = /^(.*?)(?: \((?:.*, )?line (\d+)\))?$/s.exec(messageOf(error)) ?? [];
    return err({
      kind: 'syntax',
      file: name,
      line: line === undefined ? lineOfError(text, detail) : Number(line),
      detail,
    });
  }
}

const comments = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g;

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));

/** The parser names no line for a fault such as a number that is used twice. It is the last of the fewest lines that show it. */
function lineOfError(text: string, message: string): number | null {
  const lines = text.split('\n');
  const shows = (count: number) => {
    try {
      parse(lines.slice(0, count).join('\n'));
      return false;
    } catch (error) {
      return messageOf(error) === message;
    }
  };
  let [without, within] = [0, lines.length];
  while (within - without > 1) {
    const middle = Math.floor((without + within) / 2);
    if (shows(middle)) within = middle;
    else without = middle;
  }
  return shows(within) ? within : null;
}

/** The first line, outside comments, that has a name as a word of its own. */
export function lineNaming(text: string, name: string): number | null {
  const lines = text.replace(comments, (comment) => comment.replace(/[^\n]/g, '')).split('\n');
  return lines.findIndex((line) => line.split(/[^\w.]+/).includes(name)) + 1 || null;
}

function typesIn({ nestedArray }: Pick<Namespace, 'nestedArray'>) {
  return {
    messages: nestedArray.filter((one) => one instanceof protobuf.Type).map(messageTypeOf),
    enums: nestedArray.filter((one) => one instanceof protobuf.Enum).map(enumOf),
  };
}

function enumOf(type: Enum): EnumDescriptorProto {
  const value = Object.entries(type.values).map(([name, number]) => ({ name, number }));
  return create(EnumDescriptorProtoSchema, { name: type.name, value, options: featuresOf(type) });
}

function messageTypeOf(type: Type): DescriptorProto {
  const { messages, enums } = typesIn(type);
  const oneofs = type.oneofsArray.toSorted((a, b) => Number(a.isProto3Optional) - Number(b.isProto3Optional));
  const entries: DescriptorProto[] = [];
  // The parser adds each extension to the message that it extends, under a name that starts with a dot.
  const own: readonly FieldBase[] = type.fieldsArray.filter(({ name }) => !name.startsWith('.'));
  const field = own.map((one) => {
    const described = fieldOf(one, type);
    if (one.partOf) described.oneofIndex = oneofs.indexOf(one.partOf);
    if (!(one instanceof protobuf.MapField)) return described;
    const entry = mapEntryOf(one.name, one.keyType, one.type);
    entries.push(entry);
    return create(FieldDescriptorProtoSchema, {
      name: one.name,
      jsonName: described.jsonName,
      number: one.id,
      label: Label.REPEATED,
      typeName: entry.name,
    });
  });
  return create(DescriptorProtoSchema, {
    name: type.name,
    field,
    nestedType: [...messages, ...entries],
    enumType: enums,
    oneofDecl: oneofs.map(({ name }) => ({ name })),
    options: featuresOf(type),
  });
}

function fieldOf(field: FieldBase, parent: Type): FieldDescriptorProto {
  const options: Readonly<Record<string, unknown>> = field.options ?? {};
  const { json_name: jsonName, packed, proto3_optional: isOptional } = options;
  const nested: unknown = parent.get(field.type);
  const isRequired = 'rule' in field && field.rule === 'required';
  return create(FieldDescriptorProtoSchema, {
    name: field.name,
    number: field.id,
    label: field.repeated ? Label.REPEATED : isRequired ? Label.REQUIRED : Label.OPTIONAL,
    ...typeOf(field.type),
    ...(isRecord(nested) && nested['group'] === true && { name: field.name.toLowerCase(), type: FieldType.GROUP }),
    ...(typeof jsonName === 'string' && { jsonName }),
    ...(isOptional === true && { proto3Optional: true }),
    options: { ...featuresOf(field), ...(typeof packed === 'boolean' && { packed }) },
  });
}

function typeOf(name: string) {
  const type = scalars.get(name);
  return type === undefined ? { typeName: name } : { type };
}

/** A map is encoded as a list of messages with a key and a value. */
function mapEntryOf(name: string, keyType: string, valueType: string): DescriptorProto {
  return create(DescriptorProtoSchema, {
    name: `${name.replace(/(?:^|_)([a-z])/g, (_, letter: string) => letter.toUpperCase())}Entry`,
    field: [
      { name: 'key', number: 1, label: Label.OPTIONAL, ...typeOf(keyType) },
      { name: 'value', number: 2, label: Label.OPTIONAL, ...typeOf(valueType) },
    ],
    options: { mapEntry: true },
  });
}

/** In editions, these options decide how fields are encoded. */
function featuresOf({ options }: ReflectionObject) {
  const features: unknown = options?.['features'];
  if (!isRecord(features)) return {};
  const named = Object.entries(features).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  return { features: fromJson(FeatureSetSchema, Object.fromEntries(named), { ignoreUnknownFields: true }) };
}
