/**
 * Entries of metadata that servers write themselves from 2.11 on, whatever a request says of them. Every other one is the
 * user's and is kept, also one that begins with `_nats.`:
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_versioning.go#L29-L33
 */
const serverMetadataKeys: ReadonlySet<string> = new Set(['_nats.req.level', '_nats.ver', '_nats.level']);

export const isServerMetadata = (key: string): boolean => serverMetadataKeys.has(key);
