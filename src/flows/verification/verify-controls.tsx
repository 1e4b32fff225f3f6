import { useState } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import { phaseOfRun } from '#domain/runs/run.ts';
import { defaultReadRate, type VerificationError, type StreamVerification } from '#domain/runs/verification.ts';
import { controlRun, useRuns } from '#state/actions/use-runs.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { CheckField } from '#ui/choice-field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { MissingAccess } from '#flows/access/missing-access.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';

interface VerifyControlsProps {
  readonly all: readonly StreamVerification[];
  readonly resumes: string | null;
  readonly isPrimary: boolean;
}

export function VerifyControls({ all, resumes, isPrimary }: VerifyControlsProps) {
  const { t } = useTranslation();
  const engine = useEngine();
  const mayStepDown = useMayRun('streamStepDown');
  const [movesLeaders, setMovesLeaders] = useState(false);
  const [trouble, setTrouble] = useState<'taken' | 'tooMany' | 'refused' | null>(null);
  const streams = new Set(all.map(({ stream }) => stream));
  const run = useRuns()
    .filter((one) => phaseOfRun(one) === 'active')
    .find(({ task }) => task.kind === 'verification' && task.streams.some((stream) => streams.has(stream)));
  const hinderedBy = (...kinds: readonly VerificationError['kind'][]) =>
    all.filter(({ attempt }) => attempt?.kind === 'hindered' && kinds.includes(attempt.why.kind));
  const asksConsent = isPrimary || movesLeaders || hinderedBy('needsLeaders', 'consumerRefused', 'denied').length > 0;
  const start = async () => {
    const answer = await engine.request('verifyReplicas', { streams: [...streams], movesLeaders, resumes });
    if (answer.ok) setTrouble(answer.value.ok ? null : answer.value.error);
    else setTrouble('refused');
  };
  if (run !== undefined)
    return (
      <div className="flex flex-col items-start gap-3">
        <p className="text-text-2">{t('runs:goesOn')}</p>
        {run.controls.includes('cancel') && (
          <Button onClick={() => void controlRun(engine, run, 'cancel')}>{t('runs:control.cancel')}</Button>
        )}
      </div>
    );
  const summary = [
    t('verify:lead', { rate: defaultReadRate }),
    ...(movesLeaders ? [t('verify:movesLeadersHint')] : []),
  ];
  return (
    <>
      <MissingAccess accounts={hinderedBy('noAccess').map(({ stream }) => streamPlace(stream).account)} />
      {mayStepDown && asksConsent && (
        <CheckField
          label={t('verify:movesLeaders')}
          hint={t('verify:movesLeadersHint')}
          checked={movesLeaders}
          onChecked={setMovesLeaders}
        />
      )}
      {trouble !== null && <Notice tone="warn" title={t(`runs:trouble.${trouble}`)} announce />}
      <div className="flex flex-wrap gap-2">
        <GuardedButton
          {...(isPrimary && { look: 'primary' })}
          question={() => ({
            action: movesLeaders ? 'streamStepDown' : 'consumerCreate',
            summary: joinSentences(summary),
          })}
          onConfirm={() => void start()}
        >
          {t('verify:start', { count: streams.size })}
        </GuardedButton>
      </div>
    </>
  );
}
