import type { DurationMs } from '#domain/base/time.ts';
import { entries, field, fields, optional, timeOrNull } from '#wire/decode.ts';
import { systemFamily } from '#wire/family.ts';

const group = '_meta_';

/** Without an account, RAFTZ reports the system account's groups. */
export const metaLogBody = JSON.stringify({ group });

/** How long ago a server last wrote to its meta log, by its own clock. `null`: it does not say. */
export const metaLogAgeReply = systemFamily<DurationMs | null>('RAFTZ', (data, { time }) => {
  const [node = {}] = entries((_account, groups) => field(fields(groups), group, fields))(data);
  const written = optional(optional(node, 'wal', fields, {}), 'last_ts', timeOrNull, null);
  return written === null ? null : time - written;
});
