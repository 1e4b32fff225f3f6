import type { DurationMs } from '../domain/base/time';
import type { Result } from '../lib/result';
import type { TransportError } from './transport';

/** How long each try waits (ms). */
const first: DurationMs = 1000;
const second: DurationMs = 3000;

/**
 * A question whose answer counts for a whole session, such as who we are: asked once more, and waited for longer, where no reply
 * came in time.
 */
export async function retryOnTimeout<Answer>(
  ask: (deadlineMs: DurationMs) => Promise<Result<Answer, TransportError>>,
): Promise<Result<Answer, TransportError>> {
  const answer = await ask(first);
  return answer.ok || answer.error.code !== 'timeout' ? answer : ask(second);
}
