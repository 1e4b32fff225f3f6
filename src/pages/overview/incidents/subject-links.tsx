import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { expectedCodes } from '#domain/cluster/diagnosis/expected/codes.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

/** The filter of the stream list that shows all streams of a finding. */
const healths: Readonly<Partial<Record<FindingCode, string>>> = {
  streamUnreachable: 'unreachable',
  streamOffline: 'unreachable',
  streamNoQuorum: 'noQuorum',
  streamLeaderless: 'leaderless',
  streamReduced: 'reduced',
  streamFull: 'full',
  streamStalled: 'stalled',
};

/** The offset keeps the underscores of names visible. */
export const link = 'text-accent underline underline-offset-4';

interface SubjectLinksProps {
  readonly finding: Finding;
  /** The number of names. Default: all that the finding has. */
  readonly limit?: number | undefined;
}

/** Names what a finding is about, with links to the pages on which it can be repaired. */
export function SubjectLinks({ finding, limit }: SubjectLinksProps) {
  const { code, count } = finding;
  const subjects = finding.subjects.slice(0, limit);
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const health = healths[code];
  const more = t('incidents:more', { count: count - subjects.length });
  return (
    <p className="flex flex-wrap gap-x-3 gap-y-1 empty:hidden">
      {subjects.map(
        (subject, index) =>
          subject.kind !== 'cluster' && (
            <a key={index} href={hrefOf(cluster, code, subject)} className={link}>
              {subject.kind === 'meta' ? t('incidents:metaGroup') : <Name text={subject.name} />}
            </a>
          ),
      )}
      {count > subjects.length &&
        (health === undefined ? (
          <span className="text-text-2">{more}</span>
        ) : (
          <a href={paths.streams(cluster, { health })} className={link}>
            {more}
          </a>
        ))}
    </p>
  );
}

function hrefOf(cluster: string, code: FindingCode, subject: Exclude<FindingSubject, { kind: 'cluster' }>): string {
  // A missing asset has no page of its own.
  if (expectedCodes.some((one) => one === code) && (subject.kind === 'stream' || subject.kind === 'consumer'))
    return paths.expected(cluster, { asset: subject.kind === 'stream' ? subject.stream : subject.consumer });
  return subject.kind === 'account' ? paths.account(cluster, subject.account) : paths.subject(cluster, subject);
}
