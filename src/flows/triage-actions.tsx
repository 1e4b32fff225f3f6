import { useId, useState, type ReactNode, type SubmitEvent } from 'react';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import { maxReasonLength, type Incident, type TriageDecision } from '#domain/cluster/diagnosis/incident.ts';
import { needsPerson } from '#domain/cluster/diagnosis/lasting.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { formatDuration } from '#text/format.ts';
import { formatMoment, joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Select, TextField } from '#ui/field.tsx';
import { Menu } from '#ui/menu.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';

const hour: DurationMs = 3_600_000;
const day: DurationMs = 24 * hour;

/** The first is the default. */
const periods = {
  muted: [hour, 4 * hour, 12 * hour, day, 3 * day, 7 * day],
  accepted: [30 * day, 90 * day, 180 * day, 365 * day],
} as const;

type SetAside = keyof typeof periods;

/** Acknowledges, mutes or accepts an incident, or withdraws that. None of this changes the cluster. */
export function TriageActions({ incident }: { readonly incident: Incident }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const [asked, setAsked] = useState<SetAside | null>(null);
  const [hasFailed, setFailed] = useState(false);
  const decide = async (decision: TriageDecision | null) => {
    const { ok } = await engine.request('triage', { incident: incident.id, decision });
    setFailed(!ok);
    if (ok) setAsked(null);
  };
  const { triage, severity } = incident;
  if (triage?.kind === 'intended') return null;
  const isAdvice = severity === 'advice';
  const items = [
    triage === null &&
      !isAdvice && { label: t('incidents:acknowledge'), onChoose: () => void decide({ kind: 'acknowledged' }) },
    !isAdvice && { label: t('incidents:muted.open'), onChoose: () => setAsked('muted') },
    !needsPerson(incident) && { label: t('incidents:accepted.open'), onChoose: () => setAsked('accepted') },
  ].filter((item) => item !== false);
  const failure = hasFailed && (
    <p role="alert" className="text-crit-ink">
      {t('incidents:triage.failed')}
    </p>
  );
  return (
    <>
      {triage !== null && <Button onClick={() => void decide(null)}>{t(`incidents:withdraw.${triage.kind}`)}</Button>}
      <Menu label={t('incidents:triageMenu')} align="left" groups={[{ id: 'triage', items }]} />
      {asked === null ? (
        failure
      ) : (
        <SetAsideDialog kind={asked} onDecide={decide} onClose={() => setAsked(null)} failure={failure} />
      )}
    </>
  );
}

interface SetAsideDialogProps {
  readonly kind: SetAside;
  readonly failure: ReactNode;
  readonly onDecide: (decision: TriageDecision) => Promise<void>;
  readonly onClose: () => void;
}

function SetAsideDialog({ kind, failure, onDecide, onClose }: SetAsideDialogProps) {
  const { t } = useTranslation();
  const form = useId();
  const [reason, setReason] = useState('');
  const [isTried, setTried] = useState(false);
  const [period, setPeriod] = useState(String(periods[kind][0]));
  const until = localMs(useNow() + Number(period));
  const isBlank = reason.trim() === '';
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setTried(true);
    if (!isBlank) void onDecide({ kind, reason, until });
  };
  return (
    <Dialog
      title={t(`incidents:${kind}.title`)}
      closeLabel={t('ui:close')}
      onClose={onClose}
      holdsText
      actions={
        <>
          <Button onClick={onClose}>{t('incidents:cancel')}</Button>
          <Button look="primary" type="submit" form={form}>
            {t(`incidents:${kind}.confirm`)}
          </Button>
        </>
      }
    >
      <form id={form} onSubmit={submit} className="flex flex-col gap-3">
        <p className="text-text-2">{joinSentences([t(`incidents:${kind}.effect`), t('incidents:triage.scope')])}</p>
        <TextField
          label={t('incidents:reason')}
          value={reason}
          maxLength={maxReasonLength}
          onChange={({ target }) => setReason(target.value)}
          error={isTried && isBlank ? t('incidents:reasonMissing') : undefined}
        />
        <Select
          label={t(`incidents:${kind}.period`)}
          value={period}
          onValue={setPeriod}
          options={periods[kind].map((ms) => ({ value: String(ms), label: formatDuration(ms) }))}
          hint={t(`incidents:triage.${kind}`, { time: formatMoment(until) })}
        />
        {failure}
      </form>
    </Dialog>
  );
}
