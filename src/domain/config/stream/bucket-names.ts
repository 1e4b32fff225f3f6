import { streamName, type StreamName } from '../../base/ids';

/** A stream that clients use as something else, known by its name. */
export type BucketKind = 'keyValue' | 'objects';

const prefixes: Readonly<Record<BucketKind, string>> = { keyValue: 'KV_', objects: 'OBJ_' };

/** The bucket that a stream is; `null`: an ordinary stream. */
export function bucketOf(stream: string): { readonly kind: BucketKind; readonly name: string } | null {
  for (const kind of ['keyValue', 'objects'] as const) {
    // What the clients take for the name of a bucket.
    const name = stream.slice(prefixes[kind].length);
    if (stream.startsWith(prefixes[kind]) && /^[-\w]+$/.test(name)) return { kind, name };
  }
  return null;
}

/** Name of the stream of a bucket. */
export function bucketStream(kind: BucketKind, bucket: string): StreamName {
  return streamName(`${prefixes[kind]}${bucket}`);
}
