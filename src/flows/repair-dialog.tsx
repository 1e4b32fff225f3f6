import { useState, type ReactNode } from 'react';
import { CopyRisks, isCrashRisk } from '../domain/actions/preconditions/copy-risk';
import type { StreamKey } from '../domain/base/ids';
import { useCluster, useServers } from '../state/cluster/use-rows';
import { useStream } from '../state/cluster/use-streams';
import { useMay } from '../state/sign-in/use-person';
import { literal } from '../text/literal';
import { Button } from '../ui/button';
import { Dialog } from '../ui/dialog';
import { useTranslation } from '../ui/translate';
import { BackupFirst } from './backup-first';
import { ConfirmCommandButton, OutcomeView, PlanOrPlaceholder, SendingStatus } from './command-run-parts';
import { ConfirmationFields } from './confirmation-fields';
import { CopyRiskNotice } from './copy-risk-notices';
import { useCommandRun } from './use-command-run';
import { VerifyButton } from './verification/verify-button';

export interface RepairDialogProps {
  readonly stream: StreamKey;
  readonly name: string;
  /** The configured replica count, to be restored. */
  readonly replicas: number;
  readonly onClose: () => void;
}

/**
 * Repairs a stream whose replicas are missing, stuck or different, and do not recover: scales down to the leader's
 * replica, then up again. The second step unlocks once the first is verified. If the dialog is closed in between, the
 * stream is R1 and can be scaled as usual.
 */
export function RepairDialog({ stream, name, replicas, onClose }: RepairDialogProps) {
  const { t } = useTranslation();
  return (
    <Dialog
      place="drawer"
      title={t('actions:repair.title', { name: literal(name) })}
      closeLabel={t('actions:close')}
      onClose={onClose}
      actions={<Button onClick={onClose}>{t('actions:close')}</Button>}
    >
      <div className="flex flex-col gap-4">
        <p>{t('actions:repair.lead', { replicas })}</p>
        <Steps stream={stream} replicas={replicas} />
      </div>
    </Dialog>
  );
}

function Steps({ stream, replicas }: Pick<RepairDialogProps, 'stream' | 'replicas'>) {
  const { t } = useTranslation();
  const [single, setSingle] = useState(false);
  const [isRebuilt, setRebuilt] = useState(false);
  const mayVerify = useMay('verifyReplicas');
  const row = useStream(stream);
  const servers = useServers().rows;
  const accounts = useCluster()?.accounts ?? [];
  // Nobody should discard replicas before they know about the second step. Later, that step's own plan tells them.
  const risk =
    row && !single ? new CopyRisks(servers, accounts).of(row, { kind: 'scale', kept: 1, size: replicas }) : null;
  if (risk !== null && !isCrashRisk(risk)) return row && <CopyRiskNotice risk={risk} stream={row.key} />;
  return (
    <>
      {!single && <BackupFirst stream={stream} risk={risk ?? undefined} />}
      <Step title={t('actions:repair.first')}>
        <Scale stream={stream} replicas={1} onVerified={() => setSingle(true)} />
      </Step>
      <Step title={t('actions:repair.second', { replicas })}>
        {single ? (
          <Scale stream={stream} replicas={replicas} onVerified={() => setRebuilt(true)} />
        ) : (
          <p className="text-text-3">{t('actions:repair.locked')}</p>
        )}
      </Step>
      {isRebuilt && mayVerify && (
        <Step title={t('verify:after')}>
          <div>
            <VerifyButton streams={[stream]} />
          </div>
        </Step>
      )}
    </>
  );
}

function Step({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section aria-label={title} className="flex flex-col gap-3 border-t border-line pt-3">
      <h3 className="type-section">{title}</h3>
      {children}
    </section>
  );
}

interface ScaleProps {
  readonly stream: StreamKey;
  readonly replicas: number;
  readonly onVerified: () => void;
}

function Scale({ stream, replicas, onVerified }: ScaleProps) {
  const { command, answer, plan, phase, typed, type, send } = useCommandRun(
    { kind: 'streamScale', stream, replicas },
    (came) => {
      if (came.ok && came.value.kind === 'verified') onVerified();
    },
  );
  if (phase.kind === 'sending') return <SendingStatus isSent={phase.isSent} />;
  if (phase.kind === 'done') return <OutcomeView answer={phase.answer} />;
  return (
    <>
      <PlanOrPlaceholder answer={answer} />
      {plan !== null && (
        <>
          <ConfirmationFields plan={plan} typed={typed} onType={type} />
          <div className="flex flex-wrap justify-end gap-2">
            <ConfirmCommandButton
              plan={plan}
              command={command}
              typed={typed}
              onConfirm={(agreed) => void send(agreed)}
            />
          </div>
        </>
      )}
    </>
  );
}
