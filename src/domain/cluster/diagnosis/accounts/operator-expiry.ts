import { localMs } from '#domain/base/time.ts';
import { hasFeature } from '#domain/base/version.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serversRule } from '#domain/cluster/diagnosis/servers/servers-rule.ts';
import { expirySeverity } from './jwt-expiry.ts';

/** An operator JWT that a server has loaded expires soon. Where that locks everyone out, it is a P1 beforehand. */
export function operatorJwtExpiry(): FindingRule {
  return serversRule('operatorJwt', ({ server, varz }, { model, thresholds }) => {
    if (varz === null) return 'unknown';
    const [first] = varz.expiringOperators.toSorted((a, b) => a.expires - b.expires);
    if (first === undefined) return 'good';
    const left = first.expires - varz.server.time - (model.now - varz.asOf);
    const severity = expirySeverity(left, thresholds);
    if (severity === null) return 'good';
    return {
      code: left > 0 ? 'operatorJwtExpiring' : 'operatorJwtExpired',
      severity: severity === 'P2' && hasFeature(server.version, 'operatorExpiry') ? 'P1' : severity,
      weight: -left,
      values: { operator: first.name, expires: { time: localMs(first.expires) } },
      raiseAfter: 1,
    };
  });
}
