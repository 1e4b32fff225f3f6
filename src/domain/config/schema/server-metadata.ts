/**
 * Metadata keys that servers set themselves from 2.11 on, regardless of the request. All other keys belong to the user
 * and are kept, even those starting with `_nats.`:
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_versioning.go#L29-L33
 */
const serverMetadataKeys: ReadonlySet<string> = new Set(['_nats.req.level', '_nats.ver', '_nats.level']);

export const isServerMetadata = (key: string): boolean => serverMetadataKeys.has(key);
