import type { DurationMs } from '#domain/base/time.ts';

const [minBytes, maxBytes] = [64 * 1024, 2 * 1024 * 1024];
/** Polls wait behind a batch, so it should cross the link in about this time. */
const target: DurationMs = 500;

/** Fits the size of batches to the speed of the link. */
export class ReadWindow {
  bytes = minBytes;

  /** A batch that did not fill the window proves no more speed than it had. */
  fitTo(received: number, took: DurationMs): void {
    const fitting = Math.min(4 * this.bytes, (received * target) / Math.max(1, took));
    this.bytes = Math.round(Math.min(maxBytes, Math.max(minBytes, fitting)));
  }
}
