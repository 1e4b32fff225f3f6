import {
  equals,
  fromBinary,
  fromJson,
  toBinary,
  type DescMessage,
  type FileRegistry,
  type JsonValue,
} from '@bufbuild/protobuf';
import { nestedTypes, reflect } from '@bufbuild/protobuf/reflect';
import { base64Encode } from '@bufbuild/protobuf/wire';
import { type Result, err, ok } from '#lib/result.ts';
import type { SoughtProtobufField } from '#domain/messages/bodies/find-protobuf-field.ts';
import { wireFields } from '#domain/messages/bodies/protobuf-fields.ts';
import { storedFiles, registryOf } from './descriptor-set.ts';
import { soughtByNames } from './named-search.ts';
import type { FieldFault } from './numbered-search.ts';
import { readableJson, standardJson } from './readable-json.ts';
import { fitOf } from './type-fit.ts';
import { parseApartFromUnknown } from './unknown-fields.ts';

export interface DecodeFault {
  readonly kind: 'unknownType' | 'mismatch';
}

/** Guessing tries every type, so it is done only with bodies up to this size. */
const maxGuessedBytes = 64 * 1024;

/** The message types of an account's schemas. Their JSON is the standard one, in which 64-bit numbers are strings. */
export class ProtobufTypes {
  /** Each file with the full names of its message types. */
  readonly files: readonly { readonly name: string; readonly types: readonly string[] }[];
  readonly names: readonly string[];
  readonly #registry: FileRegistry;
  readonly #own: readonly DescMessage[];

  /** Throws if the descriptors are not valid. */
  constructor(descriptors: string) {
    const files = storedFiles(descriptors);
    const registry = registryOf(files);
    const typesOf = (name: string) => {
      const file = registry.getFile(name);
      return [...(file ? nestedTypes(file) : [])].filter((type) => type.kind === 'message');
    };
    this.#registry = registry;
    this.#own = files.flatMap(({ name }) => typesOf(name));
    this.files = files.map(({ name }) => ({ name, types: typesOf(name).map(({ typeName }) => typeName) }));
    this.names = this.#own.map(({ typeName }) => typeName).sort();
  }

  /** The type that has all the message's fields, and the fewest others. Another type may well be the right one. */
  guess(body: Uint8Array): string | null {
    const fields = body.length === 0 || body.length > maxGuessedBytes ? null : wireFields(body);
    if (fields === null) return null;
    const fitting = this.#own.flatMap((type) => {
      const fit = fitOf(type, fields);
      return fit?.unknown === 0 ? [{ ...fit, name: type.typeName }] : [];
    });
    // A type that knows what is inside a field explains more than one that takes the field for bytes.
    return fitting.sort((a, b) => b.known - a.known || a.unused - b.unused)[0]?.name ?? null;
  }

  decode(name: string, body: Uint8Array): Result<JsonValue, DecodeFault> {
    const type = this.#registry.getMessage(name);
    if (type === undefined) return err({ kind: 'unknownType' });
    const json = readableJson(type, body, this.#registry);
    return json === null ? err({ kind: 'mismatch' }) : ok(json);
  }

  /** Fails with the reason, in the library's own words. */
  encode(name: string, text: string): Result<Uint8Array, string> {
    const type = this.#registry.getMessage(name);
    if (type === undefined) return err(`unknown type ${name}`);
    try {
      const { json, restore } = parseApartFromUnknown(text);
      const message = fromJson(type, json, { registry: this.#registry });
      restore(reflect(type, message));
      return ok(toBinary(type, message));
    } catch (error) {
      return err(detailOf(error));
    }
  }

  /** What a search sends to the engine to find a field of this type with a value. */
  sought(name: string, path: string, text: string): Result<SoughtProtobufField, FieldFault> {
    const type = this.#registry.getMessage(name);
    return type === undefined ? err({ kind: 'unsearchable', name, known: [] }) : soughtByNames(type, path, text);
  }

  /** The message as JSON to be edited. `null`: encoding that JSON would not give the same message. */
  editable(name: string, body: Uint8Array): string | null {
    const type = this.#registry.getMessage(name);
    const json = type && standardJson(type, body, this.#registry, 'exact');
    if (type === undefined || json === null) return null;
    const text = JSON.stringify(json, null, 2);
    const again = this.encode(name, text);
    return again.ok && this.#isSame(type, body, again.value) ? text : null;
  }

  /** The library compares the fields, which may be in any order, but takes no NaN for equal to another. */
  #isSame(type: DescMessage, ...bodies: [Uint8Array, Uint8Array]): boolean {
    const [one, other] = [fromBinary(type, bodies[0]), fromBinary(type, bodies[1])];
    const options = { registry: this.#registry, unpackAny: true, unknown: true };
    return (
      equals(type, one, other, options) || base64Encode(toBinary(type, one)) === base64Encode(toBinary(type, other))
    );
  }
}

const detailOf = (error: unknown) => (error instanceof Error ? error.message : '');
