import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serversRule } from './servers-rule.ts';

/** Two processes respond under one name. A peer id is a hash of the name, so in one domain they count as one peer. */
export function duplicateName(): FindingRule {
  return serversRule('duplicateName', ({ server }, { varz, model }) => {
    const named = varz?.value.filter((reply) => reply.server.name === server.name) ?? [];
    const runs = [...new Map(named.map((reply) => [reply.server.id, reply])).values()];
    const [newer, older] = runs.sort((a, b) => a.server.time - a.started - (b.server.time - b.started));
    if (!varz || !newer) return 'unknown';
    if (!older) return 'good';
    const peers = runs.filter(({ meta }) => meta !== null).map((reply) => reply.server.domain);
    return {
      code: 'duplicateName',
      severity: new Set(peers).size < peers.length ? 'P1' : 'P3',
      values: {
        newer: newer.server.id,
        older: older.server.id,
        uptime: { duration: newer.server.time - newer.started + (model.now - varz.asOf) },
      },
      raiseAfter: 1,
    };
  });
}
