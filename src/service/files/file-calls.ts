import type { AwaitedRanges } from './awaited-ranges.ts';
import type { Downloads, KeptDownload } from './downloads.ts';

/** The files that travel between the service and its pages. */
export interface ServiceFiles {
  readonly awaited: AwaitedRanges;
  readonly downloads: Downloads;
}

/** What the service asks a cluster when a browser sends or fetches a file. `person` is a `holderKey`. */
export interface FileCalls {
  /** `null`: no bytes are awaited at this address. */
  readonly awaitedLength: (address: string) => number | null;
  readonly settleRange: (address: string, bytes: Uint8Array | null) => void;
  readonly download: (address: string, person: string) => Pick<KeptDownload, 'path' | 'head' | 'size'> | null;
  /** See `DiskSink.readyBytes`. */
  readonly readyBytes: (address: string, person: string, sent: number) => Promise<number | null>;
  readonly noteDownload: (address: string, person: string, stage: 'fetched' | 'saved') => void;
}

export function fileCalls({ awaited, downloads }: ServiceFiles): FileCalls {
  return {
    awaitedLength: (address) => awaited.at(address)?.length ?? null,
    settleRange: (address, bytes) => awaited.at(address)?.settle(bytes),
    download(address, person) {
      const kept = downloads.at(address, person);
      return kept ? { path: kept.path, head: kept.head, size: kept.size } : null;
    },
    readyBytes: async (address, person, sent) => (await downloads.at(address, person)?.readyBytes(sent)) ?? null,
    noteDownload(address, person, stage) {
      const kept = downloads.at(address, person);
      if (kept === undefined) return;
      kept.onFetch?.();
      kept.onFetch = null;
      kept.isSaved ||= stage === 'saved';
    },
  };
}
