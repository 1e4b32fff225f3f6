import { isRecord } from '#lib/is-record.ts';
import { count, type Count } from '#domain/base/count.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { varintEnd, type ByteParser } from './byte-feeder.ts';
import { readTarHeader, tarBlock, tarPadding, type TarHeader } from './tar.ts';

/** The backup format: messages from 2.15 on, a tar of the store's files before. */
export type ArchiveFormat = 'messages' | 'files';

/** What a backup contains, according to its own data. */
export interface ArchiveContents {
  readonly format: ArchiveFormat;
  /** Counted while reading; `null` for the `files` format. */
  readonly messages: { readonly count: number; readonly firstSeq: Count; readonly lastSeq: Count } | null;
  readonly consumers: number;
}

export type ArchiveFault =
  /** Not a stream backup, or in an unknown format. */
  | 'notArchive'
  | 'truncated'
  /** A checksum is wrong, or the contents are malformed. */
  | 'damaged'
  /** The archive says that the server could not read the stream (`errors.txt`, before 2.15). */
  | 'serverFailed';

/** Updated while the archive is read. */
export interface ArchiveProgress {
  format: ArchiveFormat | null;
  messages: number;
  firstSeq: Count;
  lastSeq: Count;
  consumers: number;
  /** The archive is complete, unless more data follows. */
  ended: boolean;
}

export const initialArchiveProgress: ArchiveProgress = {
  ...{ format: null, messages: 0, firstSeq: 0, lastSeq: 0, consumers: 0, ended: false },
};

/** Gets those of a consumer's settings that decide whether it can be restored. */
type OnConsumer = (settings: JsonObject) => void;

const decidingSettings = ['num_replicas', 'deliver_subject', 'pause_until'];
/** A consumer's entry has a record for each outstanding ack. The settings in a larger one are left to the server. */
const maxConsumerBytes = 16 * 1024 * 1024;

/** Precedes the entries of a 2.15 archive (server/archive). */
const magic = 'NATSARC1';
/** Longer names are invalid (server/archive). */
const maxNameLength = 1024 * 1024;
/** Offset of the tar magic. */
const tarMagicAt = 257;

/**
 * Parses a backup's decompressed data. Returns only on a fault: after a complete archive it keeps waiting, and further
 * data is a fault.
 */
export function* readArchive(progress: ArchiveProgress, onConsumer: OnConsumer): ByteParser<ArchiveFault> {
  const first = text(yield { kind: 'take', bytes: magic.length });
  if (first === magic) {
    progress.format = 'messages';
    return yield* readMessages(progress, onConsumer);
  }
  const rest = yield { kind: 'take', bytes: tarBlock - magic.length };
  if (text(rest.subarray(tarMagicAt - magic.length, tarMagicAt - magic.length + 5)) !== 'ustar') return 'notArchive';
  const head = new Uint8Array(tarBlock);
  head.set(new TextEncoder().encode(first));
  head.set(rest, magic.length);
  progress.format = 'files';
  return yield* readFiles(progress, readTarHeader(head), onConsumer);
}

/** Reads `state.json`, the consumers, each message, and a final all-zero entry (server/stream_backup.go, 2.15). */
function* readMessages(progress: ArchiveProgress, onConsumer: OnConsumer): ByteParser<ArchiveFault> {
  for (;;) {
    const head = yield { kind: 'varints', count: 5 };
    const timeAt = varintEnd(head, 0);
    const sequenceAt = varintEnd(head, timeAt);
    const sizesAt = varintEnd(head, sequenceAt);
    const nameLength = approximate(head, 0);
    const sequence = exact(head, sequenceAt);
    const size = approximate(head, sizesAt) + approximate(head, varintEnd(head, sizesAt));
    if (nameLength > maxNameLength || !Number.isSafeInteger(size)) return 'damaged';
    if (nameLength === 0 && approximate(head, timeAt) === 0 && sequence === 0 && size === 0) break;
    if (sequence !== 0) {
      if (progress.messages > 0 && sequence <= progress.lastSeq) return 'damaged';
      if (progress.messages === 0) progress.firstSeq = sequence;
      progress.lastSeq = sequence;
      progress.messages += 1;
      yield { kind: 'skip', bytes: nameLength + size };
    } else if (text(yield { kind: 'take', bytes: nameLength }).startsWith('consumers/')) {
      progress.consumers += 1;
      onConsumer(yield* readConsumer(size));
    } else yield { kind: 'skip', bytes: size };
  }
  progress.ended = true;
  yield { kind: 'take', bytes: 1 };
  return 'damaged';
}

/**
 * The path of a consumer's metadata file (server/filestore.go, 2.10).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/filestore.go#L324
 */
const consumerFile = /^obs[/\\][^/\\]+[/\\]meta\.inf$/;
/**
 * What a server writes instead of the remaining files when it cannot read the stream.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/filestore.go#L12160
 */
const errorFile = 'errors.txt';
/** Maximum size of the extended entry that precedes a file whose name does not fit the tar header. */
const maxExtendedRecordBytes = 64 * 1024;

function* readFiles(
  progress: ArchiveProgress,
  first: TarHeader | null,
  onConsumer: OnConsumer,
): ByteParser<ArchiveFault> {
  let longName: string | null = null;
  let isDescribed = false;
  let head = first;
  for (;;) {
    if (head === null) return 'damaged';
    if (head.kind === 'end') break;
    const size = head.size + tarPadding(head.size);
    if (head.kind === 'extended' && head.size <= maxExtendedRecordBytes) {
      const records = text((yield { kind: 'take', bytes: size }).subarray(0, head.size));
      longName = /^\d+ path=(.*)$/m.exec(records)?.[1] ?? longName;
    } else {
      const name = longName ?? head.name;
      longName = null;
      if (name === errorFile) return 'serverFailed';
      if (name === 'meta.inf') isDescribed = true;
      if (consumerFile.test(name)) {
        progress.consumers += 1;
        onConsumer(yield* readConsumer(head.size));
        yield { kind: 'skip', bytes: tarPadding(head.size) };
      } else yield { kind: 'skip', bytes: size };
    }
    head = readTarHeader(yield { kind: 'take', bytes: tarBlock });
  }
  if (!isDescribed) return 'notArchive';
  progress.ended = true;
  while ((yield { kind: 'take', bytes: tarBlock }).every((byte) => byte === 0));
  return 'damaged';
}

/** From 2.15 on, the settings are under `config`. */
function* readConsumer(size: number): ByteParser<JsonObject> {
  if (size > maxConsumerBytes) {
    yield { kind: 'skip', bytes: size };
    return {};
  }
  const entry = recordIn(text(yield { kind: 'take', bytes: size }));
  const settings = isRecord(entry['config']) ? entry['config'] : entry;
  return Object.fromEntries(
    decidingSettings.flatMap((name) => {
      const value = settings[name];
      return typeof value === 'string' || typeof value === 'number' ? [[name, value] as const] : [];
    }),
  );
}

function recordIn(json: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(json);
    return isRecord(value) ? value : {};
  } catch {
    return {};
  }
}

function text(bytes: Uint8Array): string {
  return new TextDecoder('latin1').decode(bytes);
}

/** Rounds values beyond 2^53. */
function approximate(bytes: Uint8Array, start: number): number {
  let value = 0;
  for (let at = varintEnd(bytes, start) - 1; at >= start; at -= 1) value = value * 128 + ((bytes[at] ?? 0) & 0x7f);
  return value;
}

function exact(bytes: Uint8Array, start: number): Count {
  const value = approximate(bytes, start);
  if (Number.isSafeInteger(value)) return value;
  const varint = bytes.subarray(start, varintEnd(bytes, start));
  return count(varint.reduceRight((sum, byte) => sum * 128n + BigInt(byte & 0x7f), 0n));
}
