import { localMs } from '../../../base/time';
import type { FindingRule } from '../finding-rule';
import { serversRule } from './servers-rule';

/** The first of the certificates that a server has loaded expires soon. A renewed file counts only after a reload. */
export function certificateExpiry(): FindingRule {
  return serversRule('certificateExpiry', ({ varz, threshold }, { model }) => {
    if (varz === null) return 'unknown';
    const notAfter = Math.min(...varz.certificates.map((certificate) => certificate.notAfter));
    const left = notAfter - varz.server.time - (model.now - varz.asOf);
    const isCritical = left <= threshold('tls-cert-critical');
    if (!isCritical && left > threshold('tls-cert-warn')) return 'good';
    const blocks = varz.certificates.filter((one) => one.notAfter === notAfter).map(({ block }) => block);
    return {
      code: left > 0 ? 'certificateExpiring' : 'certificateExpired',
      severity: isCritical ? 'P1' : 'P3',
      weight: -left,
      values: { blocks, end: { time: localMs(notAfter) }, left: { duration: Math.max(0, left) } },
      raiseAfter: 1,
    };
  });
}
