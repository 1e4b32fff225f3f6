import type { IntakeEntry } from './intake.ts';

const maxEntries = 50_000;
/** Approximate bytes per entry on top of its payload. */
const overhead = 200;

/** The most recent intake entries, bounded in memory. */
export class IntakeRecording {
  /** Dropped entries are set to `null` to release their memory immediately. */
  #entries: (IntakeEntry | null)[] = [];
  #start = 0;
  #bytes = 0;

  /** `maxBytes`: of payloads. The oldest entries are dropped first. */
  constructor(private readonly maxBytes = 16 * 1024 * 1024) {}

  add(entry: IntakeEntry): void {
    // It would displace all others, and then itself.
    if (sizeOf(entry) > this.maxBytes) return;
    this.#entries.push(entry);
    this.#bytes += sizeOf(entry);
    while (this.#bytes > this.maxBytes || this.#entries.length - this.#start > maxEntries) this.#drop();
  }

  /** Exports the entries as JSON lines, oldest first. */
  export(): string {
    return this.#entries
      .slice(this.#start)
      .map((entry) => `${JSON.stringify(entry, writeBytes)}\n`)
      .join('');
  }

  #drop(): void {
    const oldest = this.#entries[this.#start];
    if (oldest) this.#bytes -= sizeOf(oldest);
    this.#entries[this.#start] = null;
    this.#start += 1;
    // Shifting on every drop would copy the whole array.
    if (this.#start * 2 < this.#entries.length) return;
    this.#entries = this.#entries.slice(this.#start);
    this.#start = 0;
  }
}

function sizeOf(entry: IntakeEntry): number {
  switch (entry.kind) {
    case 'reply':
    case 'event':
      return entry.payload.length + overhead;
    case 'names':
    case 'lookup':
      return entry.pages.reduce((sum, page) => sum + page.length, overhead);
    case 'untold':
      return entry.infos.reduce((sum, { payload }) => sum + payload.length, overhead);
    case 'api':
      if ('replies' in entry) return entry.replies.reduce((sum, { payload }) => sum + payload.length, overhead);
      return ('payload' in entry ? entry.payload.length : 0) + overhead;
    case 'link':
    case 'ports':
    case 'roundBegin':
    case 'roundEnd':
    case 'access':
    case 'periods':
    case 'oversize':
      return overhead;
  }
}

/** Writes payloads as their original text, so that lines are human-readable and no counter is rounded. */
function writeBytes(_key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? { text: new TextDecoder().decode(value) } : value;
}
