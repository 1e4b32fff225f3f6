import { useId, useState, type ReactNode, type SubmitEvent } from 'react';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import {
  maxReasonLength,
  type Incident,
  type RecognitionRequest,
  type TriageRequest,
} from '#domain/cluster/diagnosis/incident.ts';
import { openLossOf, openQuestionOf } from '#domain/cluster/diagnosis/lasting.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { describeFinding } from '#text/findings/finding-text.ts';
import { joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { RadioField } from '#ui/choice-field.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Says whether the cluster was rebuilt, and after that closes the incident about its loss. Neither changes the cluster. */
export function LossActions({ incident }: { readonly incident: Incident }) {
  const { t } = useTranslation();
  // As it was when its dialog opened, because the decision is about that.
  const [asked, setAsked] = useState<Finding>();
  const question = openQuestionOf(incident);
  const onClose = () => setAsked(undefined);
  return (
    <div className="w-full">
      {question ? (
        <Button look="primary" onClick={() => setAsked(question)}>
          {t('incidents:recognise.open')}
        </Button>
      ) : (
        <Button onClick={() => setAsked(openLossOf(incident))}>{t('incidents:close.open')}</Button>
      )}
      {asked?.code === 'clusterUnrecognised' ? (
        <RecogniseDialog finding={asked} onClose={onClose} />
      ) : (
        asked && <CloseDialog incident={incident.id} finding={asked} onClose={onClose} />
      )}
    </div>
  );
}

interface FindingDialogProps {
  readonly finding: Finding;
  readonly onClose: () => void;
}

function RecogniseDialog(props: FindingDialogProps) {
  const { t } = useTranslation();
  const [cluster, setCluster] = useState<RecognitionRequest['cluster'] | ''>('');
  return (
    <DecisionDialog
      {...props}
      title={t('incidents:recognise.open')}
      confirm={t('incidents:recognise.confirm')}
      request={cluster === '' ? null : { cluster }}
    >
      {(isMissing) => (
        <RadioField
          label={t('incidents:recognise.label')}
          value={cluster}
          onValue={setCluster}
          options={[
            { value: 'rebuilt', label: t('incidents:recognise.rebuilt'), help: t('incidents:recognise.rebuiltHelp') },
            { value: 'another', label: t('incidents:recognise.another'), help: t('incidents:recognise.anotherHelp') },
          ]}
          error={isMissing ? t('incidents:recognise.missing') : undefined}
        />
      )}
    </DecisionDialog>
  );
}

function CloseDialog({ incident, ...props }: FindingDialogProps & { readonly incident: string }) {
  const { t } = useTranslation();
  const [reason, setReason] = useState('');
  const request = reason.trim() === '' ? null : { incident, close: { reason, seenAt: props.finding.lastSeen } };
  return (
    <DecisionDialog
      {...props}
      title={t('incidents:close.title')}
      confirm={t('incidents:close.confirm')}
      request={request}
    >
      {(isMissing) => (
        <>
          <p className="text-text-2">{joinSentences([t('incidents:close.effect'), t('incidents:triage.scope')])}</p>
          <TextField
            label={t('incidents:reason')}
            value={reason}
            maxLength={maxReasonLength}
            onChange={({ target }) => setReason(target.value)}
            error={isMissing ? t('incidents:reasonMissing') : undefined}
          />
        </>
      )}
    </DecisionDialog>
  );
}

interface DecisionDialogProps extends FindingDialogProps {
  readonly title: string;
  readonly confirm: string;
  /** `null`: the form is not filled in. */
  readonly request: TriageRequest | null;
  readonly children: (isMissing: boolean) => ReactNode;
}

function DecisionDialog({ finding, title, confirm, request, onClose, children }: DecisionDialogProps) {
  const { t } = useTranslation();
  const engine = useEngine();
  const form = useId();
  const [isTried, setTried] = useState(false);
  const [hasFailed, setFailed] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setTried(true);
    if (request === null) return;
    const { ok } = await engine.request('triage', request);
    setFailed(!ok);
    if (ok) onClose();
  };
  return (
    <Dialog
      title={title}
      closeLabel={t('ui:close')}
      onClose={onClose}
      holdsText
      actions={
        <>
          <Button onClick={onClose}>{t('incidents:cancel')}</Button>
          <Button look="primary" type="submit" form={form}>
            {confirm}
          </Button>
        </>
      }
    >
      <form id={form} onSubmit={(event) => void submit(event)} className="flex flex-col gap-3">
        <p>{describeFinding(t, finding).evidence}</p>
        {children(isTried && request === null)}
        {hasFailed && (
          <p role="alert" className="text-crit-ink">
            {t('incidents:triage.failed')}
          </p>
        )}
      </form>
    </Dialog>
  );
}
