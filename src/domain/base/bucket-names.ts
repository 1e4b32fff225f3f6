import { streamName, type StreamName } from './ids.ts';

/** A stream that clients use as a bucket, recognised by its name. */
export type BucketKind = 'keyValue' | 'objects';

const prefixes: Readonly<Record<BucketKind, string>> = { keyValue: 'KV_', objects: 'OBJ_' };

/** The bucket that a stream backs; `null` for an ordinary stream. */
export function bucketOf(stream: string): { readonly kind: BucketKind; readonly name: string } | null {
  for (const kind of ['keyValue', 'objects'] as const) {
    // Clients accept only these characters in a bucket name.
    const name = stream.slice(prefixes[kind].length);
    if (stream.startsWith(prefixes[kind]) && /^[-\w]+$/.test(name)) return { kind, name };
  }
  return null;
}

/** The name of a bucket's stream. */
export function bucketStream(kind: BucketKind, bucket: string): StreamName {
  return streamName(`${prefixes[kind]}${bucket}`);
}

/** The subject under which a key-value bucket's stream stores a key. */
export const subjectOfKey = (stream: string, key: string) => `$KV.${bucketOf(stream)?.name ?? stream}.${key}`;
