import type { DurationMs } from '../../../base/time';
import { bad, type RuleResult } from '../hysteresis';
import type { DiagnosisRule } from '../rule';

/** Servers say it each time it happens; when they have not for so long (ms), it is over. */
const clearAfterMs: DurationMs = 300_000;

/** More requests to the JetStream API waited than a server holds: it threw them away, and their senders hear nothing. */
export const apiLimitReached: DiagnosisRule = ({ servers, now }) =>
  [...servers.values()].flatMap<RuleResult>(({ name, apiLimit }) => {
    if (apiLimit === null || now - apiLimit.at > clearAfterMs) return [];
    return bad({
      id: `apiLimitReached:${name}`,
      code: 'apiLimitReached',
      severity: 'P2',
      subject: { kind: 'server', server: name },
      values: { server: name, dropped: apiLimit.dropped },
      raiseAfter: 1,
      since: apiLimit.at,
    });
  });
