import { formatClock, formatMoment } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { Translate } from '#ui/translate.ts';

/** The source and time of a value. */
export interface Provenance {
  /** The server that reported it; empty if unknown. */
  readonly by: string;
  /** Browser time in ms since 1970; `null` if it was never reported. */
  readonly at: number | null;
  /** The value is no longer reported. It is the last known one and may be old. */
  readonly isStale?: boolean;
}

/** Returns hover text that names the reporting server and the time; empty if the value was never reported. */
export function provenanceLabel(t: Translate, { by, at, isStale = false }: Provenance): string {
  if (at === null) return '';
  const server = fullName(by);
  if (isStale)
    return t(by === '' ? 'model:provenance.staleAt' : 'model:provenance.stale', { server, time: formatMoment(at) });
  return t(by === '' ? 'model:provenance.reportedAt' : 'model:provenance.reported', { server, time: formatClock(at) });
}
