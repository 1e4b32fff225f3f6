import { useState } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { replacedBy } from '#domain/cluster/model/previous-copy.ts';
import { controlsOf, currentLeg, isBeforeSwitch } from '#domain/handovers/course.ts';
import type { Handover, HandoverControl } from '#domain/handovers/handover.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useEndAccounts } from '#state/handovers/use-end-names.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatDuration, formatShare } from '#text/format.ts';
import { formatList } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import type { Translate } from '#text/translator.ts';
import { Button } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeWhereabouts, namesOfLeg } from '#widgets/handovers/handover-text.ts';
import { CommandButton } from '#flows/command-button.tsx';
import { handoverSection } from '#flows/plan/manual-section.ts';
import { PlanDrawer } from '#flows/plan/plan-drawer.tsx';
import { describeTrouble } from './trouble-text.ts';

interface ProgressDialogProps {
  readonly title: string;
  readonly handover: Handover;
  readonly onPlanAnew: () => void;
  readonly onClose: () => void;
}

const tones: Readonly<Record<Handover['state'], HealthMark>> = {
  running: 'busy',
  takingBack: 'busy',
  interrupted: 'warn',
  stopped: 'warn',
  done: 'ok',
  takenBack: 'ok',
  abandoned: 'unknown',
};

/** Follows a handover: where the messages are, its steps, and what a person can do about it. */
export function ProgressDialog({ title, handover, onPlanAnew, onClose }: ProgressDialogProps) {
  const { t } = useTranslation();
  const engine = useEngine();
  const cluster = useClusterKey();
  const accountName = useEndAccounts();
  const isStale = useStaleness() === 'engine';
  const [isRefused, setRefused] = useState(false);
  const [isAbandoning, setAbandoning] = useState(false);
  const { id, stream, state, trouble, kind, legs, isReturning } = handover;
  const controls = isStale ? [] : controlsOf(handover);
  const send = async (control: HandoverControl) => {
    const response = await engine.request('controlHandover', { id, stream, control });
    setRefused(!response.ok || !response.value);
    setAbandoning(false);
  };
  const result = legs.at(-1)?.to;
  const previous = useStream(kind === 'convert' && state === 'done' ? (legs.at(-1)?.from.stream ?? null) : null);
  const streams = namesOfLeg(legs[currentLeg(handover)], accountName);
  const actions = (
    <>
      <Button onClick={onClose}>{t('actions:close')}</Button>
      {previous?.config && replacedBy(previous.config) !== null && (
        <CommandButton
          command={{ kind: 'streamDelete', stream: previous.key }}
          name={previous.name}
          label={t('handovers:previous.delete')}
        />
      )}
      {controls.includes('abandon') && (
        <Button onClick={() => setAbandoning(true)}>{t('handovers:control.abandon')}</Button>
      )}
      {controls.includes('takeBack') && (
        <Button onClick={() => void send('takeBack')}>
          {t(currentLeg(handover) === 0 ? 'handovers:control.takeBack' : 'handovers:control.return')}
        </Button>
      )}
      {controls.includes('resume') && kind !== 'convert' && isBeforeSwitch(handover) && (
        <Button onClick={onPlanAnew}>{t('handovers:control.planAnew')}</Button>
      )}
      {controls.includes('resume') && (
        <Button look="primary" onClick={() => void send('resume')}>
          {t('handovers:control.resume')}
        </Button>
      )}
    </>
  );
  return (
    <PlanDrawer
      manual={handoverSection(handover)}
      target={{ stream: handover.stream }}
      title={title}
      onClose={onClose}
      actions={actions}
    >
      <div className="flex flex-col gap-4 wrap-anywhere" data-testid="handover" data-state={state}>
        {isStale && <Notice tone="unknown" title={t('handovers:stale')} announce />}
        <div role="status">
          <Notice
            tone={tones[state]}
            title={t(`handovers:states.${isReturning && state === 'done' ? 'takenBack' : state}`)}
          >
            {trouble !== null && <p className="text-text">{describeTrouble(t, trouble, { ...handover, streams })}</p>}
            <p>{describeWhereabouts(t, handover, accountName)}</p>
          </Notice>
        </div>
        {isRefused && <Notice tone="warn" title={t('runs:notNow')} announce />}
        {isAbandoning && controls.includes('abandon') && (
          <Notice
            tone="warn"
            title={t('handovers:abandon.title')}
            actions={<Button onClick={() => void send('abandon')}>{t('handovers:abandon.confirm')}</Button>}
            announce
          >
            {t('handovers:abandon.body')}
          </Notice>
        )}
        {state !== 'takenBack' && <Steps handover={handover} />}
        {state === 'done' && (
          <ul className="flex list-disc flex-col gap-1 pl-5 marker:text-text-3" data-testid="handover-tally">
            {describeTally(t, handover).map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        )}
        {state === 'done' && result?.cluster === null && result.stream !== stream && (
          <a
            href={paths.stream(cluster, streamPlace(result.stream))}
            className="self-start text-accent hover:underline"
          >
            {t('handovers:openStream', namesOfLeg(legs.at(-1), accountName))}
          </a>
        )}
        {(state === 'running' || state === 'takingBack') && <p className="text-text-2">{t('runs:goesOn')}</p>}
      </div>
    </PlanDrawer>
  );
}

function Steps({ handover: { steps, step, legs, state, progress } }: { readonly handover: Handover }) {
  const { t } = useTranslation();
  const accountName = useEndAccounts();
  return (
    <ol className="flex flex-col gap-1.5">
      {steps.map(({ name, leg }, at) => (
        <li key={at} className="flex gap-2" aria-current={at === step ? 'step' : undefined}>
          <span className="mt-1 flex w-3 flex-none items-start">
            {at <= step && (
              <Mark
                tone={at < step ? 'ok' : tones[state]}
                label={t(`handovers:states.${at < step ? 'done' : state}`)}
              />
            )}
          </span>
          <span className={at === step ? 'type-strong flex-1' : at < step ? 'flex-1' : 'flex-1 text-text-3'}>
            {t(`handovers:steps.${name}`, namesOfLeg(legs[leg], accountName))}
          </span>
          {at === step && progress !== null && progress.of > 0 && (
            <span>{formatShare(progress.done / progress.of)}</span>
          )}
        </li>
      ))}
    </ol>
  );
}

function describeTally(t: Translate, { kind, steps, tally }: Handover): readonly string[] {
  const { verified, pauses, redelivered, recovered, inBoth, superseded } = tally;
  if (kind === 'comeBack') {
    if (!steps.some(({ name }) => name === 'recover')) return [];
    const skipped = superseded > 0 ? [t('handovers:tally.superseded', { amount: superseded })] : [];
    return [
      t('handovers:tally.recovered', { amount: recovered }),
      t('handovers:tally.inBoth', { amount: inBoth }),
      ...skipped,
    ];
  }
  return [
    ...(kind === 'convert' ? [t('handovers:tally.verified', { amount: verified })] : []),
    ...(pauses.length > 0 ? [t('handovers:tally.pauses', { times: formatList(pauses.map(formatDuration)) })] : []),
    // An origin that could not be paused may have delivered more than was last seen.
    ...(steps.some(({ name }) => name === 'pause')
      ? [t(redelivered === 0 ? 'handovers:tally.noneAgain' : 'handovers:tally.redelivered', { amount: redelivered })]
      : []),
    t('handovers:tally.restart'),
    t('handovers:tally.define'),
  ];
}
