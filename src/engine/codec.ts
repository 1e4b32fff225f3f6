import { Decoder, Encoder, ExtData, ExtensionCodec } from '@msgpack/msgpack';
import type { FileRange } from './protocol.ts';

/** The MessagePack extension types, for what the format or its library cannot carry unchanged. */
export const extension = { bigint: 0, floats: 1, text: 2, entries: 3, map: 4, set: 5, nested: 6, file: 7 } as const;
/** The library's text decoder drops this character from the start of a long string. */
const byteOrderMark = '\uFEFF';

/** One side's translation between files and references to them. */
export interface FileReferences {
  /** `null`: the value is not a file. */
  rangeOf(value: object): FileRange | null;
  fileAt(range: FileRange): unknown;
}

/**
 * Converts the messages between a page and the service to bytes and back. Values arrive as they would from a worker,
 * except that properties set to `undefined` are omitted and files travel as references. Any other type is an error,
 * never an empty object.
 */
export class Codec {
  readonly #encoder = new Encoder({ ignoreUndefined: true, maxDepth: 1000 });
  readonly #decoder: Decoder;

  /** Without `files`, a file is an error too. */
  constructor(private readonly files: FileReferences | null = null) {
    const extensionCodec = new ExtensionCodec();
    const decoders: Record<keyof typeof extension, (bytes: Uint8Array) => unknown> = {
      bigint: (bytes) => BigInt(String(this.decode(bytes))),
      // Copied, because a Float64Array has to be aligned.
      floats: (bytes) => new Float64Array(bytes.slice().buffer),
      text: (bytes) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes),
      entries: (bytes) => Object.fromEntries<unknown>(this.#pairs(bytes).map(([key, value]) => [String(key), value])),
      map: (bytes) => new Map(this.#pairs(bytes)),
      set: (bytes) => new Set(listOf(this.decode(bytes))),
      nested: (bytes) => this.decode(bytes),
      file: (bytes) => this.#file(bytes),
    };
    const types: Readonly<Record<string, number>> = extension;
    for (const [name, decode] of Object.entries(decoders))
      extensionCodec.register({ type: types[name] ?? -1, encode: () => null, decode });
    this.#decoder = new Decoder({ extensionCodec });
  }

  encode(value: unknown): Uint8Array<ArrayBuffer> {
    return this.#encoder.encode(this.#prepare(value));
  }

  /** Encodes a value in advance. The result can stand in for it in any number of messages. */
  preencode(value: unknown): unknown {
    return new ExtData(extension.nested, this.encode(value));
  }

  /** Throws if the bytes are damaged. */
  decode({ buffer, byteOffset, byteLength }: Uint8Array): unknown {
    // Parts of a Node Buffer are Buffers too, whose `slice` does not copy.
    return this.#decoder.decode(new Uint8Array(buffer, byteOffset, byteLength));
  }

  #pairs(bytes: Uint8Array): readonly (readonly [unknown, unknown])[] {
    return listOf(this.decode(bytes))
      .map(listOf)
      .map(([key, value]) => [key, value]);
  }

  #file(bytes: Uint8Array): unknown {
    const [file, start, end] = listOf(this.decode(bytes));
    if (this.files === null || !isOffset(file) || !isOffset(start) || !isOffset(end) || start > end)
      throw new TypeError('expected a file');
    return this.files.fileAt({ file, start, end });
  }

  /** Copies only what holds something to replace. */
  #prepare(value: unknown): unknown {
    if (typeof value === 'bigint') return new ExtData(extension.bigint, this.encode(String(value)));
    if (typeof value === 'string' && value.startsWith(byteOrderMark))
      return new ExtData(extension.text, new TextEncoder().encode(value));
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return this.#prepareItems(value);
    if (isPlain(value)) return this.#prepareFields(value);
    if (value instanceof Uint8Array || value instanceof ExtData) return value;
    if (value instanceof Float64Array)
      return new ExtData(extension.floats, new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
    if (value instanceof Map) return new ExtData(extension.map, this.encode([...value]));
    if (value instanceof Set) return new ExtData(extension.set, this.encode([...value]));
    const range = this.files?.rangeOf(value);
    if (range) return new ExtData(extension.file, this.encode([range.file, range.start, range.end]));
    throw new TypeError(`cannot encode ${value.constructor.name}`);
  }

  #prepareItems(items: readonly unknown[]): unknown {
    let copy: unknown[] | undefined;
    items.forEach((item, index) => {
      const prepared = this.#prepare(item);
      if (prepared !== item) (copy ??= [...items])[index] = prepared;
    });
    return copy ?? items;
  }

  #prepareFields(fields: Readonly<Record<string, unknown>>): unknown {
    let copy: Record<string, unknown> | undefined;
    for (const key in fields) {
      if (isRejectedKey(key) || key.startsWith(byteOrderMark)) {
        const entries = Object.entries(fields).filter(([, field]) => field !== undefined);
        return new ExtData(extension.entries, this.encode(entries));
      }
      const prepared = this.#prepare(fields[key]);
      if (prepared !== fields[key]) (copy ??= { ...fields })[key] = prepared;
    }
    return copy ?? fields;
  }
}

/** Metadata and headers can have any key, but the library does not decode these. */
function isRejectedKey(key: string): boolean {
  return key === '__proto__' || key === 'constructor' || key === 'prototype';
}

function isPlain(value: object): value is Readonly<Record<string, unknown>> {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function isOffset(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

function listOf(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new TypeError('expected a list');
  return value;
}
