import type { BackupFacts } from '#domain/backups/backup.ts';
import type { StreamTotals } from '#domain/actions/commands/stream-totals.ts';
import { plain, type JsonObject } from '#domain/config/schema/write.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { objectIn } from '#domain/handovers/settings.ts';
import { counter, field, fields, optional, size, text, timeOrNull, type ReplyFields } from '#wire/decode.ts';
import { exact } from '#wire/exact.ts';
import { apiFamily, family } from '#wire/family.ts';
import { writeJson } from '#wire/write-json.ts';

/** A server's initial response to a snapshot request. */
export interface SnapshotResponse {
  /** `backup.json`, as `nats stream backup` writes it: the configuration and the state, with exact integers. */
  readonly description: string;
  readonly settings: JsonObject;
  readonly holding: StreamTotals;
}

export const snapshotReply = apiFamily<SnapshotResponse>('STREAM.SNAPSHOT', (reply) => {
  const config = field(reply, 'config', fields);
  const state = field(reply, 'state', fields);
  return {
    description: writeJson({ config, state }),
    settings: objectIn(plain(exact(config))),
    holding: holdingOf(state),
  };
});

/** The content of `backup.json`. */
export type BackupDescription = Omit<BackupFacts, 'format' | 'size'>;

export const descriptionFamily = family<BackupDescription>('backup.json', (value) => {
  const description = fields(value);
  const state = field(description, 'state', fields);
  const { config, unknown } = readStreamConfig(exact(field(description, 'config', fields)));
  return {
    config,
    unknown,
    holding: holdingOf(state),
    firstTime: optional(state, 'first_ts', timeOrNull, null),
    lastTime: optional(state, 'last_ts', timeOrNull, null),
    state: writeJson(state),
  };
});

/** The subject to send restore data to. */
export const restoreReply = apiFamily<{ readonly deliverTo: string }>('STREAM.RESTORE', (reply) => ({
  deliverTo: field(reply, 'deliver_subject', text),
}));

function holdingOf(state: ReplyFields): StreamTotals {
  return {
    messages: field(state, 'messages', counter),
    bytes: optional(state, 'bytes', counter, 0),
    firstSeq: field(state, 'first_seq', counter),
    lastSeq: field(state, 'last_seq', counter),
    consumers: optional(state, 'consumer_count', size, 0),
  };
}
