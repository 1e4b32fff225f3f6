import { waitFor } from '#scripts/cluster/wait.ts';

/** What the client library throws. */
interface Refusal {
  api_error?: { code?: number; err_code?: number };
  code?: string;
}

/** Server error codes for "no suitable peers for placement" and "stream not found". */
const [noSuitablePeers, noStream] = [10005, 10059];
/** Client library codes for a timeout and for no responders. */
const unanswered = ['TIMEOUT', '503'];
/** API status, for example while there is no meta leader. */
const unavailable = 503;

/**
 * Whether a retry may succeed. A new or busy cluster occasionally drops a request or has no responder yet. The meta
 * leader places replicas only on servers that have reported their storage, some time after they join, and only its
 * response reveals when. A stream may also confirm its creation shortly before the meta leader knows about it (seen on
 * 2.10).
 */
export function mayPass(error: unknown): boolean {
  const { api_error: refusal, code } = (error ?? {}) as Refusal;
  if (refusal === undefined) return unanswered.includes(code ?? '');
  return [noSuitablePeers, noStream].includes(refusal.err_code ?? 0) || refusal.code === unavailable;
}

/**
 * Retries until there is a response. For idempotent requests only, such as creating something that already exists with
 * the same configuration.
 * @param what description for the error message
 * @returns rejects immediately on a permanent error
 */
export async function askUntilAnswered<T>(what: string, ask: () => Promise<T>, timeoutMs = 60_000): Promise<T> {
  const outcome = await waitFor(
    () =>
      ask().then(
        (value) => ({ value }),
        (error: unknown) => {
          if (mayPass(error)) throw error;
          return { error };
        },
      ),
    { what, timeoutMs },
  );
  if ('error' in outcome) throw outcome.error;
  return outcome.value;
}
