import type { Diagnosis } from '../../domain/cluster/diagnosis/diagnosis';
import type { Finding, FindingSubject } from '../../domain/cluster/diagnosis/finding';
import type { Incident } from '../../domain/cluster/diagnosis/incident';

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

  /** By a key that outlasts a restart, which a name need not. */
  subjectsOf({ id, subjects }: Finding): ReadonlyMap<string, FindingSubject> {
    const byKey =
      this.#subjects.get(id) ?? new Map((this.details?.allSubjects(id) ?? subjects).map((one) => [keyOf(one), one]));
    this.#subjects.set(id, byKey);
    return byKey;
  }

  /** Also true if its rule does not list all subjects. */
  mayBeAbout(finding: Finding, key: string): boolean {
    const subjects = this.subjectsOf(finding);
    return subjects.has(key) || subjects.size < finding.count;
  }
}

function keyOf(subject: FindingSubject): string {
  switch (subject.kind) {
    case 'server':
      return subject.server;
    case 'meta':
      return subject.domain;
    case 'stream':
      return subject.stream;
    case 'consumer':
      return subject.consumer;
    case 'account':
      return subject.account;
    case 'cluster':
      return '';
  }
}
