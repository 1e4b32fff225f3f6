import type { ActingTenant } from '#domain/actions/commands/command.ts';
import type { FileSink } from '#domain/base/files.ts';
import type { StreamKey } from '#domain/base/ids.ts';

/** The page that sends a query. The jobs that it starts belong to it. */
export interface QueryingPage {
  /** Aborted when the page is gone. */
  readonly closed: AbortSignal;
  /** The service that runs the engine for all pages. `null`: the engine runs in this page's own worker. */
  readonly service: {
    /** The name under which the service has admitted the page. */
    readonly person: string;
    readonly tenant?: ActingTenant;
    readonly openDownload: (source: DownloadSource) => FileSink;
  } | null;
}

/** What a download holds. */
export interface DownloadSource {
  readonly stream: StreamKey;
  /** Of an object. `null`: it is a backup of the stream. */
  readonly entry: string | null;
}
