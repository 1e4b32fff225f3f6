import * as v from 'valibot';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { severities, type Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { OpenFindings } from './open-findings.ts';

/** How long the rules get to find an incident again: one about a missing server or connection, and any other (ms). */
export const findAgainWithin = { presence: 30_000, other: 1_200_000 } as const satisfies Record<string, DurationMs>;
/** A subject has recovered once its finding has continued without it for this long (ms). */
const recoveredAfter: DurationMs = 60_000;

/** A finding as it was reported. */
export const toldSchema = v.object({
  id: v.string(),
  code: v.string(),
  severity: v.picklist(severities),
  /** The keys of those that have not recovered. `null`: not recorded, so the finding counts as it is next seen. */
  subjects: v.nullable(v.array(v.string())),
});
export type Told = v.InferOutput<typeof toldSchema>;

export function toldOf({ id, code, severity }: Finding, subjects: Iterable<string>): Told {
  return { id, code, severity, subjects: [...subjects] };
}

export function toldById(id: string): Told {
  return { id, code: '', severity: 'P1', subjects: null };
}

interface Sighting {
  readonly at: LocalMs;
  /** Rules that have just started have not had time to find it. */
  readonly isByTheseRules: boolean;
}

/** Forgets the subjects that have recovered, so that their next failure is news. */
export class Recoveries {
  readonly #sightings = new WeakMap<Told, Map<string, Sighting>>();

  /** Returns `told` itself if nothing has changed. */
  update(told: Told, open: OpenFindings, now: LocalMs): Told {
    const alike = open.like(told);
    const [first] = alike;
    if (told.subjects === null) return first === undefined ? told : toldOf(first, open.subjectsOf(first).keys());
    const sightings = this.#sightings.get(told) ?? new Map<string, Sighting>();
    const subjects = told.subjects.filter((key) => {
      const isSeen = alike.some((finding) => open.mayBeAbout(finding, key));
      const last = sightings.get(key);
      const at = isSeen ? now : (last?.at ?? now);
      const isByTheseRules = isSeen || (first !== undefined && last?.isByTheseRules === true);
      sightings.set(key, { at, isByTheseRules });
      return now - at < (isByTheseRules ? recoveredAfter : findAgainWithin.other);
    });
    const next = subjects.length === told.subjects.length ? told : { ...told, subjects };
    this.#sightings.set(next, sightings);
    return next;
  }
}
