import type { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { subjectKey } from '#domain/cluster/diagnosis/subjects.ts';

/** Findings with the same id or the same code are about the same kind of trouble: either may change while it lasts. */
export interface TroubleKind {
  readonly id: string;
  readonly code: string;
}

export function isSameKind(a: TroubleKind, b: TroubleKind): boolean {
  return a.id === b.id || a.code === b.code;
}

/** The findings that are open at one moment, with all their subjects. */
export class OpenFindings {
  readonly #open: readonly Finding[];
  readonly #subjects = new Map<string, ReadonlyMap<string, FindingSubject>>();

  constructor(
    incidents: readonly Incident[],
    private readonly details: Pick<Diagnosis, 'allSubjects'> | null | undefined,
  ) {
    this.#open = incidents.flatMap(({ findings }) => findings.filter(({ phase }) => phase === 'open'));
  }

  like(kind: TroubleKind): readonly Finding[] {
    return this.#open.filter((finding) => isSameKind(finding, kind));
  }

  /** By their keys. */
  subjectsOf({ id, subjects }: Finding): ReadonlyMap<string, FindingSubject> {
    const byKey =
      this.#subjects.get(id) ??
      new Map((this.details?.allSubjects(id) ?? subjects).map((one) => [subjectKey(one), one]));
    this.#subjects.set(id, byKey);
    return byKey;
  }

  /** Also true if its rule does not list all subjects. */
  mayBeAbout(finding: Finding, key: string): boolean {
    const subjects = this.subjectsOf(finding);
    return subjects.has(key) || subjects.size < finding.count;
  }
}
