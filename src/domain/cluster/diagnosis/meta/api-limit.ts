import type { DurationMs } from '../../../base/time';
import { bad, type FindingRule, type RuleResult } from '../finding-rule';
import { serverSubject } from '../subjects';

/** Servers send an advisory each time; the finding clears after this long (ms) without one. */
const clearAfterMs: DurationMs = 300_000;

/**
 * A server's JetStream API queue overflowed. It dropped the requests, and their senders get no response.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L881
 */
export const apiLimitReached: FindingRule = ({ model: { servers, now } }) =>
  [...servers.values()].flatMap<RuleResult>(({ name, apiLimit }) => {
    if (apiLimit === null || now - apiLimit.at > clearAfterMs) return [];
    return bad({
      id: `apiLimitReached:${name}`,
      code: 'apiLimitReached',
      severity: 'P2',
      subjects: [serverSubject(name)],
      values: { dropped: apiLimit.dropped },
      raiseAfter: 1,
      since: apiLimit.at,
    });
  });
