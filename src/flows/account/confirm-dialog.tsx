import { useState } from 'react';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import type { HostQuestion } from '#state/frame.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ClusterLabel } from '#widgets/cluster-label.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { describeQueryFailure } from './failure-text.ts';
import { useTypedName } from '#flows/use-typed-name.tsx';

export interface ConfirmDialogProps {
  readonly title: string;
  /** Explains the consequences. */
  readonly body: string;
  readonly confirm: string;
  /** The name to type, if the operation purges messages. */
  readonly toType: string | null;
  readonly question: () => HostQuestion;
  /** Runs once per click. The dialog stays open on failure. */
  readonly onConfirm: () => Promise<Result<unknown, AccountQueryError | OpError>>;
  readonly onClose: () => void;
  readonly describe?: typeof describeQueryFailure;
}

/** Confirms an irreversible operation. */
export function ConfirmDialog(props: ConfirmDialogProps) {
  const { title, body, confirm, toType, question, onConfirm, onClose, describe = describeQueryFailure } = props;
  const { t } = useTranslation();
  const typed = useTypedName(toType ?? '');
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<AccountQueryError | OpError | null>(null);
  const run = async () => {
    setBusy(true);
    setProblem(null);
    const answer = await onConfirm();
    setBusy(false);
    if (answer.ok) onClose();
    else setProblem(answer.error);
  };
  return (
    <Dialog
      title={title}
      context={<ClusterLabel />}
      closeLabel={t('buckets:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('buckets:cancel')}</Button>
          <GuardedButton
            look="danger"
            disabled={busy}
            refused={typed.refused}
            question={question}
            isDestructive
            onConfirm={() => void run()}
          >
            {confirm}
          </GuardedButton>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        {problem !== null && <Notice tone="crit" announce title={describe(t, problem)} />}
        <p className="text-text-2">{body}</p>
        {toType !== null && typed.field}
      </div>
    </Dialog>
  );
}
