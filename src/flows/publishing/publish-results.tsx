import type { Publication, PublishAck } from '#domain/publishing/publish.ts';
import { sameParts } from '#domain/publishing/republish.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { AccountQueryResult, RunAccountQuery } from '#state/account/use-account-query.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';

type ReadBack = 'same' | 'different' | 'gone' | 'unknown' | 'duplicate';

/** The result of one publish. */
export interface PublishResultEntry {
  readonly number: number;
  readonly at: number;
  readonly result: AccountQueryResult<'publish'>;
  /** `null`: the message was not read back. */
  readonly check: ReadBack | null;
}

/** Compares what the stream holds at the acknowledged sequence with what was sent. A duplicate has stored nothing. */
export async function readBack(
  ask: RunAccountQuery,
  stream: StreamKey,
  { sequence, duplicate }: PublishAck,
  sent: Publication,
): Promise<ReadBack> {
  if (duplicate) return 'duplicate';
  const stored = await ask('message', { stream, at: { kind: 'sequence', seq: sequence } });
  if (!stored.ok) return 'unknown';
  if (stored.value === null) return 'gone';
  const { body, headers } = sameParts(stored.value, sent);
  return body && headers ? 'same' : 'different';
}

interface PublishResultsProps {
  readonly stream: StreamKey;
  readonly answers: readonly PublishResultEntry[];
}

export function PublishResults({ stream, answers }: PublishResultsProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const mayRead = useMay('query:message');
  if (answers.length === 0) return <EmptyState title={t('client:publish.nothingYet')} />;
  return (
    // Announce new rows, not changing ages.
    <ul aria-live="polite" aria-relevant="additions" className="flex max-h-96 flex-col overflow-y-auto" tabIndex={0}>
      {answers.map(({ number, at, result, check }) => (
        <li
          key={number}
          data-testid="publish-answer"
          data-state={result.ok ? (result.value.duplicate ? 'duplicate' : 'stored') : 'failed'}
          className="flex flex-wrap items-start gap-x-3 gap-y-1 border-b border-line px-3 py-1.5 last:border-b-0"
        >
          <span className="flex min-w-0 grow basis-48 gap-2">
            <Mark
              tone={result.ok && !result.value.duplicate && (check === null || check === 'same') ? 'ok' : 'warn'}
              className="mt-1"
            />
            <span className="min-w-0 wrap-anywhere">
              {describePublishResult(t, result)}
              {check !== null && <span className="block text-text-2">{t(`messages:again.check.${check}`)}</span>}
            </span>
          </span>
          {result.ok && mayRead && (
            <ButtonLink
              size="small"
              href={paths.messages(cluster, streamPlace(stream), { message: String(result.value.sequence) })}
            >
              {t('messages:again.view', { sequence: formatCount(result.value.sequence) })}
            </ButtonLink>
          )}
          <span className="type-small shrink-0 text-text-3">
            <Age at={at} ago />
          </span>
        </li>
      ))}
    </ul>
  );
}

function describePublishResult(t: Translate, result: PublishResultEntry['result']): string {
  if (!result.ok) return describeQueryFailure(t, result.error);
  const { stream, sequence, duplicate } = result.value;
  const values = { stream: literal(stream), sequence: formatCount(sequence) };
  return t(duplicate ? 'client:publish.duplicate' : 'client:publish.stored', values);
}
