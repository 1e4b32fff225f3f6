import type { DurationMs } from '#domain/base/time.ts';
import type { Result } from '#lib/result.ts';
import type { TransportError } from './transport.ts';

/** Deadline of each attempt (ms). */
const first: DurationMs = 1000;
const second: DurationMs = 3000;

/**
 * For requests whose response holds for a whole session, such as our identity. Retries once after a timeout, with a
 * longer deadline.
 */
export async function retryOnTimeout<Answer>(
  ask: (deadlineMs: DurationMs) => Promise<Result<Answer, TransportError>>,
): Promise<Result<Answer, TransportError>> {
  const answer = await ask(first);
  return answer.ok || answer.error.code !== 'timeout' ? answer : ask(second);
}
