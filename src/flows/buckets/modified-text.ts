import { unknownText } from '#text/format.ts';
import { formatMoment } from '#text/locale.ts';

/** An object's modification time in the local time zone. Clients set it, so it can be missing or invalid. */
export function formatModified(modified: string): string {
  const ms = Date.parse(modified);
  return Number.isNaN(ms) ? unknownText : formatMoment(ms);
}
