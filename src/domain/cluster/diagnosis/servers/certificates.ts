import { localMs, type DurationMs, type ServerMs } from '#domain/base/time.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serversRule } from './servers-rule.ts';

/** Automatic renewal is usual with a half or a third of the lifetime left. With these shares left, it has failed. */
const shares = { 'tls-cert-warn': 0.2, 'tls-cert-critical': 0.1 } as const;

/** A certificate that a server has loaded expires soon. A renewed file counts only after a reload. */
export function certificateExpiry(): FindingRule {
  const lifetimeOf = lifetimes();
  return serversRule('certificateExpiry', ({ server, varz, threshold }, { model }) => {
    if (varz === null) return 'unknown';
    const now = varz.server.time + (model.now - varz.asOf);
    const all = varz.certificates.map(({ block, notAfter }) => {
      const left = notAfter - now;
      const lifetime = lifetimeOf(`${server.name}\n${block}`, notAfter, left);
      const isBelow = (name: keyof typeof shares) => left <= Math.min(threshold(name), shares[name] * lifetime);
      return { block, notAfter, left, isCritical: isBelow('tls-cert-critical'), isDue: isBelow('tls-cert-warn') };
    });
    const due = all.filter(({ isCritical, isDue }) => isCritical || isDue);
    const [worst] = due.toSorted((a, b) => Number(b.isCritical) - Number(a.isCritical) || a.left - b.left);
    if (worst === undefined) return 'good';
    const { notAfter, left, isCritical } = worst;
    const blocks = due.filter((one) => one.notAfter === notAfter).map(({ block }) => block);
    return {
      code: left > 0 ? 'certificateExpiring' : 'certificateExpired',
      severity: isCritical ? 'P1' : 'P3',
      weight: -left,
      values: { blocks, end: { time: localMs(notAfter) }, left: { duration: Math.max(0, left) } },
      raiseAfter: 1,
    };
  });
}

/** Servers report only the expiry. The lifetime is what was left when that advanced, and infinite until then. */
function lifetimes(): (key: string, notAfter: ServerMs, left: DurationMs) => DurationMs {
  const seen = new Map<string, { readonly notAfter: ServerMs; readonly lifetime: DurationMs }>();
  return (key, notAfter, left) => {
    const known = seen.get(key);
    if (known?.notAfter === notAfter) return known.lifetime;
    const lifetime = known !== undefined && notAfter > known.notAfter && left > 0 ? left : Infinity;
    seen.set(key, { notAfter, lifetime });
    return lifetime;
  };
}
