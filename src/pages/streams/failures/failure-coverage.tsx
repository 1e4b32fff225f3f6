import type { AdvisoryCoverage } from '#domain/actions/audit/advisory-coverage.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { type FailureListing, totalOf } from '#domain/failures/listing.ts';
import { maxFailedMessages } from '#domain/failures/retention.ts';
import { useAccessHref } from '#state/account/use-access-href.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { literal } from '#text/literal.ts';
import { joinSentences, formatMoment, formatList } from '#text/locale.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#text/translator.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { CoverageNotice } from '#widgets/activity/coverage-notice.tsx';
/** So many of the latest are named. */
const maxNamedGaps = 3;

interface FailureCoverageProps {
  /** Of the accounts that the list is about. */
  readonly coverage: readonly AdvisoryCoverage[];
  readonly listing: FailureListing | null;
}

/** The worst state of these accounts' advisories. */
export function coverageStateOf(coverage: readonly AdvisoryCoverage[]): AdvisoryCoverage['state'] {
  const worst = (['missing', 'paused', 'unknown'] as const).find((one) => coverage.some(({ state }) => state === one));
  return worst ?? (coverage.length === 0 ? 'unknown' : 'received');
}

/** Says which failures the list may lack: those of which accounts, and of which times. */
export function FailureCoverage({ coverage, listing }: FailureCoverageProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const accessHref = useAccessHref();
  const state = coverageStateOf(coverage);
  const missing = coverage.filter((one) => one.state === 'missing');
  const isBlind = missing.length > 0 && missing.length === coverage.length;
  const sentences = [
    state === 'paused' || state === 'unknown' ? t(`failures:coverage.${state}`) : '',
    ...(listing === null || (isBlind && totalOf(listing.states) === 0) ? [] : describeListening(t, listing)),
  ];
  return (
    <div className="flex flex-col gap-2" data-testid="failed-coverage" data-state={state}>
      {missing.length > 0 && (
        <CoverageNotice
          list="failedMessages"
          accounts={missing.map(({ account }) => ({ name: nameOf(account), href: accessHref(account) }))}
        />
      )}
      {listing !== null && listing.overflow > 0 && (
        <Notice
          tone="warn"
          title={t('failures:coverage.overflow', { count: listing.overflow, max: maxFailedMessages })}
        />
      )}
      <p className="type-small text-text-2 empty:hidden">{joinSentences(sentences)}</p>
    </div>
  );
}

function describeListening(t: Translate, { firstListened, gaps, advisoryStreams }: FailureListing): readonly string[] {
  const named = gaps
    .slice(0, maxNamedGaps)
    .map(({ from, to }) => t('audit:incident.period', { from: formatMoment(from), to: formatMoment(to) }));
  const streams = advisoryStreams.map((stream) => streamPlace(stream).name);
  return [
    firstListened === null ? '' : t('failures:coverage.since', { time: formatMoment(firstListened) }),
    gaps.length === 0 ? '' : t('failures:coverage.gaps', { periods: formatList(named, 'comma') }),
    gaps.length > maxNamedGaps ? t('failures:coverage.earlierGaps') : '',
    streams.length === 0 ? '' : t('failures:coverage.streams', { streams: nameList(t, streams.map(literal), 3) }),
  ];
}
