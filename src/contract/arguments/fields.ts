import * as v from 'valibot';
import type { ChosenFile } from '#domain/backups/backup.ts';
import type { FileSource } from '#domain/base/files.ts';
import {
  accountId,
  consumerPlace,
  domainName,
  serverName,
  streamPlace,
  type ConsumerKey,
  type StreamKey,
} from '#domain/base/ids.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import { isToken } from '#domain/base/token.ts';
import type { Rights } from '#domain/session/access/roles.ts';
import { isRecord } from '#lib/is-record.ts';
import { maxKeyLength, maxTextLength } from '#contract/limits.ts';
import { limited, type Reader } from './reading.ts';

/** A reader for every field, the optional ones included, so that a new field cannot be dropped unnoticed. */
export type FieldReaders<T> = { readonly [Field in keyof T]-?: Reader<T[Field]> };

/** Reads an object. Fields that `T` does not have are dropped. */
export function shape<T>(fields: FieldReaders<T>): Reader<T> {
  const entries: Readonly<Record<string, v.GenericSchema>> = fields;
  // oxlint-disable-next-line typescript/consistent-type-assertions -- each field of T has been read by its reader
  return v.object(entries) as v.GenericSchema as Reader<T>;
}

type Variant<T, Kind> = T extends { readonly kind: infer Kinds } ? (Kind extends Kinds ? T : never) : never;

type Variants<T extends { readonly kind: string }> = {
  readonly [Kind in T['kind']]: FieldReaders<Omit<Variant<T, Kind>, 'kind'>>;
};

/** Reads a union by its `kind`. */
export function byKind<T extends { readonly kind: string }>(variants: Variants<T>): Reader<T> {
  const all: Readonly<Record<string, Readonly<Record<string, v.GenericSchema>>>> = variants;
  const options = Object.entries(all).map(([kind, fields]) => v.object({ ...fields, kind: v.literal(kind) }));
  // oxlint-disable-next-line typescript/consistent-type-assertions -- as in `shape`, for each variant
  return v.variant('kind', options) as v.GenericSchema as Reader<T>;
}

export const text = v.pipe(v.string(), v.maxLength(maxTextLength));
export const named = <Name>(brand: (text: string) => Name): Reader<Name> => v.pipe(text, v.transform(brand));

export const server = named(serverName);

/** A domain becomes part of subjects and of keys, where a separator in it would move the other parts. */
const isDomain = (name: string) => name === '' || isToken(name);

/** Whether a stream's key is within the asker's account. A key that names nothing is like a name that does not exist. */
export function isOwnStream({ account: own }: Rights, key: StreamKey): boolean {
  const place = streamPlace(key);
  return own === undefined || (place.account === own && isDomain(place.domain));
}

const keyText = v.pipe(v.string(), v.maxLength(maxKeyLength));

/** A watch's filter is not stored, and one that cannot be read would close the page's socket. */
export const anyStream = v.custom<StreamKey>((key) => v.is(text, key));

// No other reader gives these types, so every field that names an account, now or later, is held to the asker's.
export const account = limited(named(accountId), ({ account: own }, id) => own === undefined || id === own);
export const domain = limited(named(domainName), (_, name) => isDomain(name), 'malformed');
export const stream = limited(
  v.custom<StreamKey>((key) => v.is(keyText, key)),
  isOwnStream,
);
export const consumer = limited(
  v.custom<ConsumerKey>((key) => v.is(keyText, key)),
  (rights, key) => isOwnStream(rights, consumerPlace(key).stream),
);

export const finite = v.pipe(v.number(), v.finite());
export const whole = v.pipe(v.number(), v.safeInteger());
export const upTo = (max: number) => v.pipe(whole, v.minValue(0), v.maxValue(max));
export const count = v.union([whole, v.bigint()]);

/** A `Date` holds no other times. */
const time = v.pipe(v.number(), v.minValue(-8.64e15), v.maxValue(8.64e15));
export const localTime = v.pipe(time, v.transform(localMs));
export const serverTime = v.pipe(time, v.transform(serverMs));

export function list<Item>(item: Reader<Item>, maxLength = Infinity): Reader<readonly Item[]> {
  return v.pipe(v.array(item), v.maxLength(maxLength));
}

/** No message can contain a function, so only the service's own reference to a page's file has one. */
export const file = v.custom<FileSource>((value) => isRecord(value) && typeof value['arrayBuffer'] === 'function');
export const files = list(shape<ChosenFile>({ name: text, content: file }));
