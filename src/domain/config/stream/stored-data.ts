import type { Count } from '#domain/base/count.ts';
import type { ServerMs } from '#domain/base/time.ts';

/** The totals of a stream that tell what a change would remove. Times are by one server's clock. */
export interface StoredData {
  readonly created?: ServerMs | null;
  readonly messages: Count;
  readonly bytes: Count;
  readonly firstSeq: Count;
  readonly lastSeq: Count;
  /** 0 if not reported. */
  readonly subjectCount: number;
  readonly consumerCount: number;
  /** The times of the first and last message, and of the report; `null` if not reported, as before 2.10. */
  readonly firstTime: ServerMs | null;
  readonly lastTime: ServerMs | null;
  readonly at: ServerMs | null;
}
