import type { ReactNode } from 'react';
import { verdictOf, type StreamVerification } from '#domain/runs/verification.ts';
import { formatMoment } from '#text/locale.ts';
import { describeComparison, describeHindrance } from '#text/verification.ts';
import { useTranslation } from '#ui/translate.ts';
import { Status } from './status.tsx';

const marks = {
  never: 'unknown',
  waiting: 'unknown',
  reading: 'busy',
  hindered: 'unknown',
  equal: 'ok',
  different: 'crit',
} as const;

/** A stream's latest attempt to verify its replicas, and its latest result. */
export function VerificationStatus({ verification }: { readonly verification: StreamVerification }) {
  const { t } = useTranslation();
  const { attempt, comparison } = verification;
  const verdict = verdictOf(verification);
  return (
    <div data-testid="verification" data-state={verdict} className="flex min-w-0 flex-col gap-1 wrap-anywhere">
      {(attempt || !comparison) && (
        <Verdict verdict={verdict}>
          {attempt?.kind === 'reading' && t('verify:reads', { reads: attempt.reads })}
          {attempt?.kind === 'hindered' && describeHindrance(t, attempt.why)}
        </Verdict>
      )}
      {comparison && (
        <>
          <Verdict verdict={comparison.faults.length === 0 ? 'equal' : 'different'}>
            {t('verify:last', { time: formatMoment(comparison.at) })}
          </Verdict>
          {describeComparison(t, comparison).map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
        </>
      )}
    </div>
  );
}

function Verdict({ verdict, children }: { readonly verdict: keyof typeof marks; readonly children: ReactNode }) {
  const { t } = useTranslation();
  return (
    <div className="flex flex-wrap items-center gap-x-3">
      <Status mark={marks[verdict]} word={t(`verify:verdict.${verdict}`)} />
      <span className="text-text-2">{children}</span>
    </div>
  );
}

export function VerificationTally({ verifications }: { readonly verifications: readonly StreamVerification[] }) {
  const { t } = useTranslation();
  const count = (verdict: keyof typeof marks) => verifications.filter((one) => verdictOf(one) === verdict).length;
  const different = count('different');
  return (
    <p role="status" className={different > 0 ? 'text-crit-ink' : 'text-text-2'}>
      {t('verify:tally', { equal: count('equal'), different, hindered: count('hindered') })}
    </p>
  );
}
