import { clsx } from 'clsx';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { findingHeadline } from '#text/findings/finding-text.ts';
import type { NameReaders } from '#ui/names/name-scope.tsx';
import { useTranslation } from '#ui/translate.ts';
import { withPhase } from '#widgets/findings/incident-text.ts';
import { Name } from '#widgets/name.tsx';

const partsOf = (name: string) => name.split(' / ');

/** The siblings of a `SubjectName`. */
export const subjectNames: NameReaders<Incident> = {
  subject: ({ findings }) => findings.flatMap(({ subjects }) => subjects.flatMap(({ name }) => partsOf(name))),
};

/** What a finding is about. Its account, stream and consumer each get a line if they need one. */
export function SubjectName({ name, className }: { readonly name: string; readonly className?: string }) {
  return (
    <span data-testid="wall-subject" className={clsx('flex min-w-0 flex-wrap font-normal', className)}>
      {partsOf(name).map((part, at) => (
        <span key={at} className="flex min-w-0 whitespace-pre">
          {at > 0 && ' / '}
          <Name text={part} among="subject" />
        </span>
      ))}
    </span>
  );
}

/** The problem, then the name. `incident` adds its phase. */
export function WallHeadline({ finding, incident }: { readonly finding: Finding; readonly incident?: Incident }) {
  const { t } = useTranslation();
  const { problem, name } = findingHeadline(t, finding);
  return (
    <span className="flex min-w-0 flex-wrap gap-x-[0.5em] font-medium wrap-anywhere">
      <span className="line-clamp-2">{incident ? withPhase(t, incident, problem) : problem}</span>{' '}
      {name !== null && <SubjectName name={name} />}
    </span>
  );
}
