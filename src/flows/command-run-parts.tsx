import type { Command, ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { commandMessageKey } from '#widgets/command-text.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { OfferedBackupNotice } from './backups/offered-backup.tsx';
import {
  commandTargetName,
  confirmationPrompt,
  confirmationText,
  describeCommandResult,
  describeRescueResponses,
} from './command-text.ts';
import { GuardedButton } from './guard/guarded-button.tsx';
import { commandQuestion } from './guard/questions.ts';
import { isTypedAs, type TypedConfirmation } from './typed-confirmation.ts';

export interface ConfirmCommandButtonProps {
  readonly plan: Plan;
  /** The current choice. The plan may still belong to the previous one. */
  readonly command: Command;
  readonly typed: TypedConfirmation;
  readonly label: string | undefined;
  readonly onConfirm: (plan: Plan & ConfirmedPlan) => void;
}

/** These cannot be undone even when no name has to be typed. */
const alwaysDestructive: readonly Command['kind'][] = ['consumerDelete', 'consumerReset'];

/** The button that sends the command. */
export function ConfirmCommandButton({ plan, command, typed, label, onConfirm }: ConfirmCommandButtonProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const wanted = confirmationText(plan);
  const refused = describeRefusal(t, plan, command, typed);
  const target = commandTargetName(plan);
  return (
    <GuardedButton
      look={wanted === null ? 'primary' : 'danger'}
      {...(refused === null ? {} : { refused })}
      question={() => commandQuestion(t, plan, nameOf)}
      isDestructive={wanted !== null || alwaysDestructive.includes(plan.command.kind)}
      onConfirm={() => onConfirm(typed.isEmergency === true ? { ...plan, emergency: true } : plan)}
    >
      {label ??
        (target === null
          ? t(`actions:button.${commandMessageKey(plan.command)}`)
          : t(`actions:confirm.${commandMessageKey(plan.command)}`, { target: nameInWidth(target, 24) }))}
    </GuardedButton>
  );
}

/** Returns why the command cannot be sent now; `null` if it can. */
function describeRefusal(t: Translate, plan: Plan, command: Command, typed: TypedConfirmation): string | null {
  if (!deepEqual(plan.command, command)) return t('actions:planning');
  if (plan.permit.kind === 'refused') return t(`refusals:${plan.permit.reason}`);
  // The other outages are uncertain, and only an attempt can tell.
  if (plan.auditOutage === 'down' && typed.isEmergency !== true) return t('actions:auditOutage.down');
  const wanted = confirmationText(plan);
  return wanted === null || isTypedAs(typed.target, wanted) ? null : confirmationPrompt(t, plan, wanted);
}

/** Shows whether the command has been sent yet. */
export function SendingStatus({ isSent }: { readonly isSent: boolean }) {
  const { t } = useTranslation();
  return <p role="status">{t(isSent ? 'actions:sent' : 'actions:sending')}</p>;
}

/** Shows a command's outcome. */
export function OutcomeView({ answer }: { readonly answer: Result<Outcome, OpError> }) {
  const { t } = useTranslation();
  const { tone, text, state } = describeCommandResult(t, answer);
  const notes = answer.ok ? describeRescueResponses(t, answer.value) : [];
  const unwritten = useStatus()?.auditLog?.unwritten ?? 0;
  return (
    <div data-testid="outcome" data-state={state}>
      <Notice tone={tone} title={text} announce>
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </Notice>
      <OfferedBackupNotice answer={answer} />
      {unwritten > 0 && <p className="mt-2 text-text-2">{t('shell:banner.unwritten', { count: unwritten })}</p>}
    </div>
  );
}
