import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Announcement } from './announcement.ts';
import type { Addition, Untold } from './untold.ts';
import { gatherFor } from './urgency.ts';

/** The time between additions of one code grows with each that is open, so that a growing group is no flood (ms). */
const spacing = { each: 60_000, longest: 900_000 } as const satisfies Record<string, DurationMs>;

/** Gathers what is untold into additions, and decides when they are due. */
export class News {
  /** By code. */
  #since: ReadonlyMap<string, LocalMs> = new Map();

  /** Call about once a second. */
  due(untold: readonly Untold[], announced: readonly Announcement[], now: LocalMs): readonly Addition[] {
    const byCode = new Map<string, Addition>();
    // A finding with several causes is in the incident of each.
    for (const one of new Map(untold.map((each) => [each.finding.id, each])).values()) {
      const others = byCode.get(one.finding.code);
      byCode.set(one.finding.code, others ? [...others, one] : [one]);
    }
    this.#since = new Map([...byCode.keys()].map((code) => [code, this.#since.get(code) ?? now]));
    return [...byCode.values()].filter(
      ([{ finding }]) => now - (this.#since.get(finding.code) ?? now) >= gatherFor && isSpaced(finding, announced, now),
    );
  }
}

function isSpaced({ code, severity }: Finding, announced: readonly Announcement[], now: LocalMs): boolean {
  const earlier = announced.filter(
    ({ isAddition, report }) => isAddition && report.name === code && report.severity === severity,
  );
  const least = Math.min(earlier.length * spacing.each, spacing.longest);
  return earlier.every(({ at }) => Math.abs(now - at) >= least);
}
