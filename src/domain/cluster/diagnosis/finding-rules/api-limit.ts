import type { DurationMs } from '../../../base/time';
import type { FindingRule } from '../finding-rule';
import { bad, type RuleResult } from '../hysteresis';

/** Servers send an advisory each time; the finding clears after this long (ms) without one. */
const clearAfterMs: DurationMs = 300_000;

/**
 * A server's JetStream API queue overflowed. It dropped the requests, and their senders get no response.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L881
 */
export const apiLimitReached: FindingRule = ({ servers, now }) =>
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
