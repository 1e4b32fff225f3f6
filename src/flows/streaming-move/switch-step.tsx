import { useState } from 'react';
import type { MoveRun } from '#domain/streaming/move/move.ts';
import type { ChannelList } from '#domain/streaming/system/system.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Message } from '#ui/message.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { ChannelNotices, FailureNotice } from './move-notices.tsx';
import { describeHindrance, hinderedName } from './move-text.ts';
import { describeCheck, isMet, SwitchChecklist, useSwitchChecks, type SwitchCheck } from './switch-checklist.tsx';
import { useMoveRequest } from './use-move-request.ts';

/** What must be true before the switch, the button that asks for it, and why the last one was called off. */
export function SwitchStep({ run, list }: { readonly run: MoveRun; readonly list: ChannelList | null }) {
  const { t } = useTranslation();
  const [isAsking, setAsking] = useState(false);
  const { send, waiting, failure } = useMoveRequest();
  const checks = useSwitchChecks(run, list);
  const isSwitching = run.phase === 'switching';
  const switched = run.channels.filter(({ step }) => step === 'switched').length;
  const hindrances = run.hindrances.map((one) => ({
    name: hinderedName(t, one),
    state: one.kind,
    tone: 'warn' as const,
    text: describeHindrance(t, one),
  }));
  return (
    <Panel
      title={t('streaming-move:step.switch')}
      meta={list && <Message id="streaming-move:asOf" elements={{ age: <Age at={list.at} /> }} />}
    >
      <div className="flex flex-col gap-3" data-testid="move-switch">
        {/* The switch itself takes up each durable for a moment, which the list would show as online. */}
        {isSwitching ? (
          <p role="status">{t('streaming-move:switch.running')}</p>
        ) : (
          <SwitchChecklist checks={checks} obstacles={run.obstacles} />
        )}
        {!isSwitching && hindrances.length > 0 && (
          <div role="alert" className="flex flex-col gap-2">
            <p className="type-strong text-warn-ink">{t('streaming-move:switch.calledOff')}</p>
            {switched > 0 && <p className="text-warn-ink">{t('streaming-move:switch.partly', { count: switched })}</p>}
            <ChannelNotices testId="move-hindrance" notes={hindrances} />
          </div>
        )}
        {failure !== null && <FailureNotice title={t('streaming-move:switch.refused')} failure={failure} />}
        <div>
          <Button
            look={checks.every(isMet) ? 'primary' : 'normal'}
            refused={isSwitching ? t('streaming-move:phase.switching') : waiting}
            onClick={() => setAsking(true)}
          >
            {t('streaming-move:switch.open')}
          </Button>
        </div>
      </div>
      {isAsking && (
        <SwitchDialog
          count={run.channels.length - switched}
          unmet={checks.filter((check) => !isMet(check))}
          onClose={() => setAsking(false)}
          onConfirm={() => {
            setAsking(false);
            send({ kind: 'switch' });
          }}
        />
      )}
    </Panel>
  );
}

interface SwitchDialogProps {
  readonly count: number;
  readonly unmet: readonly SwitchCheck[];
  readonly onClose: () => void;
  readonly onConfirm: () => void;
}

function SwitchDialog({ count, unmet, onClose, onConfirm }: SwitchDialogProps) {
  const { t } = useTranslation();
  const label = t('streaming-move:switch.confirm', { count });
  const open = new Set(unmet.map((check) => describeCheck(t, check)));
  return (
    <Dialog
      title={t('streaming-move:switch.title')}
      closeLabel={t('ui:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('streaming-move:switch.cancel')}</Button>
          <GuardedButton
            look="primary"
            question={() => ({ action: 'controlMove', summary: label })}
            onConfirm={onConfirm}
          >
            {label}
          </GuardedButton>
        </>
      }
    >
      <div className="flex flex-col gap-3 wrap-anywhere">
        <p>{t('streaming-move:switch.does')}</p>
        <p className="text-text-2">{t('streaming-move:switch.touches')}</p>
        <p className="text-text-2">{t('streaming-move:switch.back')}</p>
        {open.size > 0 && (
          <Notice tone="warn" title={t('streaming-move:switch.unmet')}>
            {[...open].map((text) => (
              <p key={text}>{text}</p>
            ))}
          </Notice>
        )}
      </div>
    </Dialog>
  );
}
