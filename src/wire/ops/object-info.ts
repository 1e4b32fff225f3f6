import { maxObjectDetails, type ObjectRow } from '#domain/buckets/buckets.ts';
import { isPlainToken } from '#domain/buckets/object-entry.ts';
import { field, fields, flag, Mismatch, optional, size, text, type Decoder } from '#wire/decode.ts';
import { family } from '#wire/family.ts';

/** A store's info about an object. */
export interface ObjectInfo {
  readonly object: Omit<ObjectRow, 'entry' | 'misnamed'>;
  readonly deleted: boolean;
  /** The last token of the subject that holds the object's chunks. */
  readonly nuid: string;
}

/** An object's entry. Untrusted: any client of the account may have written anything into it. */
export const objectInfo = family<ObjectInfo>('ObjectInfo', (value) => {
  const info = fields(value);
  const metadata = optional(info, 'metadata', texts, []);
  const headers = optional(info, 'headers', headerLines, []);
  const link = optional(info, 'options', (options) => optional(fields(options), 'link', linkTo, null), null);
  return {
    object: {
      name: field(info, 'name', objectName),
      description: optional(info, 'description', text, ''),
      size: optional(info, 'size', size, 0),
      chunks: optional(info, 'chunks', size, 0),
      digest: optional(info, 'digest', text, ''),
      modified: optional(info, 'mtime', text, ''),
      metadata: Object.fromEntries(metadata.slice(0, maxObjectDetails)),
      headers: headers.slice(0, Math.max(0, maxObjectDetails - metadata.length)),
      more: Math.max(0, metadata.length + headers.length - maxObjectDetails),
      link,
    },
    deleted: optional(info, 'deleted', flag, false),
    // Chunks are purged by this id, so it must be a plain token without wildcards.
    nuid: link === null ? field(info, 'nuid', token) : optional(info, 'nuid', token, ''),
  };
});

/**
 * Maximum characters in a name. A subject has no room for more, because servers accept control lines of 4 KiB.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/const.go#L90
 */
const maxName = 4096;

/** Never truncated, because a partial name would find nothing. */
const objectName: Decoder<string> = (value) => {
  const name = text(value);
  if (name === '' || String(value).length > maxName) throw new Mismatch('no name of an object');
  return name;
};

const token: Decoder<string> = (value) => {
  const given = text(value);
  if (!isPlainToken(given)) throw new Mismatch('not a part of a subject');
  return given;
};

const texts: Decoder<readonly (readonly [string, string])[]> = (value) =>
  Object.entries(fields(value)).flatMap(([key, one]) =>
    typeof one === 'string' ? [[text(key), text(one)] as const] : [],
  );

const headerLines: Decoder<ObjectRow['headers']> = (value) =>
  Object.entries(fields(value)).flatMap(([name, values]) =>
    (Array.isArray(values) ? values : []).flatMap((one: unknown) =>
      typeof one === 'string' ? [[text(name), text(one)] as const] : [],
    ),
  );

const linkTo: Decoder<ObjectRow['link']> = (value) => ({
  bucket: field(fields(value), 'bucket', text),
  name: optional(fields(value), 'name', text, ''),
});
