import type { ReactNode } from 'react';
import type { Command, ConfirmedPlan, Plan } from '#domain/actions/commands/command.ts';
import { isBackupObstacle, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useMayBackUp, useMayRemove } from '#state/sign-in/use-person.ts';
import { literal } from '#text/literal.ts';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { describeServiceRefusal } from '#widgets/service-refusal.ts';
import { isBlocked } from '#flows/blocked.ts';
import { ConfirmCommandButton } from '#flows/command-run-parts.tsx';
import { ConfirmationFields } from '#flows/confirmation-fields.tsx';
import { describeEffect } from '#flows/effect-text.ts';
import type { TypedConfirmation } from '#flows/typed-confirmation.ts';
import { VerifyFirst } from '#flows/verification/verify-first.tsx';
import { CommandRefusal } from './command-refusal.tsx';
import { useDependents } from './dependents.ts';
import { LostStreams } from './lost-streams.tsx';
import { PlanAnswer, PlanRefusal } from './plan-answer.tsx';
import { PlanLayout } from './plan-layout.tsx';
import type { PlanCheck, PlanText } from './plan-text.ts';
import { RequestAndCli } from './request-and-cli.tsx';
import { SettingChanges } from './setting-changes.tsx';
import { WayOn } from './way-on.tsx';

export interface CommandPlanProps {
  readonly run: {
    /** The current choice. The plan may still belong to the previous one. */
    readonly command: Command;
    readonly answer: Result<Plan, OpError> | null;
    readonly typed: TypedConfirmation;
    readonly type: (typed: TypedConfirmation) => void;
  };
  /** `null` while something that the person must know is still being read. */
  readonly onConfirm: ((plan: Plan & ConfirmedPlan) => void) | null;
  readonly choices?: ReactNode;
  readonly subject?: ReactNode;
  /** A reason against it that the plan does not know. */
  readonly obstacle?: string | undefined;
  /** The button's label, if the command's own does not fit. */
  readonly label?: string | undefined;
  /** `review`: the page around it shows the settings and the request. `repair`: it is a step of one. */
  readonly within?: 'review' | 'repair';
  readonly reword?: (text: PlanText) => PlanText;
}

/** The plan's own fields lift these, so they are no refusal to the person who fills them in. */
const awaitingInput: readonly RefusalReason[] = ['streamsLost', 'streamsUnknown', 'notFenced'];

/** A command's plan with its confirmation and its button. */
export function CommandPlan(props: CommandPlanProps) {
  const { run, onConfirm, choices, subject, label, within, reword = (text) => text } = props;
  const { command, answer, typed, type } = run;
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const plan = answer?.ok === true ? answer.value : null;
  const dependents = useDependents(plan);
  const obstacle = useLackingRight(plan) ?? props.obstacle;
  if (plan === null)
    return <PlanLayout text={null} answer={<NoPlan answer={answer} />} choices={choices} subject={subject} />;

  const { permit, effect } = plan;
  const reason = permit.kind === 'refused' ? permit.reason : null;
  const isAwaiting = reason !== null && awaitingInput.includes(reason);
  const refusal = isAwaiting ? null : reason;
  const isShown = !isBlocked(plan);
  const isRefused = refusal !== null || obstacle !== undefined;
  const leadsBack = within === 'repair' && (refusal === 'successorDamaged' || refusal === 'leaderDamaged');
  return (
    <PlanLayout
      text={isShown ? reword(describeEffect(t, plan, nameOf, dependents)) : null}
      answer={
        refusal === null ? (
          obstacle && <PlanRefusal reason={obstacle} />
        ) : (
          <CommandRefusal plan={plan} reason={refusal} />
        )
      }
      choices={choices}
      subject={
        <>
          {subject}
          {effect.kind === 'serverGoes' && <LostStreams effect={effect} />}
          {isShown && within !== 'review' && <SettingChanges effect={effect} />}
        </>
      }
      checks={reason === null ? checksOf(t, plan) : []}
      confirmation={
        <>
          {isAwaiting && <p className="type-strong">{t(`refusals:${reason}`)}</p>}
          {/* A field that is being filled in stays through a passing refusal. */}
          {(!isRefused || typed.target !== '') && <ConfirmationFields plan={plan} typed={typed} onType={type} />}
        </>
      }
      folds={
        <>
          {(isShown || reason === 'leaderDamaged') && <VerifyFirst plans={[plan]} />}
          {isShown && within !== 'review' && (
            <RequestAndCli plan={plan} isByHand={reason !== null && isBackupObstacle(reason)} />
          )}
        </>
      }
      main={
        isRefused
          ? refusal !== null && !leadsBack && <WayOn plan={plan} reason={refusal} />
          : onConfirm && (
              <ConfirmCommandButton plan={plan} command={command} typed={typed} label={label} onConfirm={onConfirm} />
            )
      }
    />
  );
}

function NoPlan({ answer }: Pick<CommandPlanProps['run'], 'answer'>) {
  const { t } = useTranslation();
  if (answer === null || answer.ok) return <Skeleton label={t('actions:planning')} />;
  return <PlanAnswer tone="unknown" title={describeServiceRefusal(t, answer.error) ?? t('actions:noPlan')} />;
}

function useLackingRight(plan: Plan | null): string | undefined {
  const { t } = useTranslation();
  const [mayRemove, mayBackUp] = [useMayRemove(), useMayBackUp()];
  if (plan?.removes !== undefined && !mayRemove) return t('removal:needsRight');
  return plan?.backsUp && !mayBackUp ? t('moves:backup.needsRight') : undefined;
}

/** The conditions behind the permit. */
function checksOf(t: Translate, { basis, effect, isByLeader }: Plan): readonly PlanCheck[] {
  const needsServer = effect.kind === 'copyGoes' || (effect.kind === 'replicasChange' && effect.to > effect.from);
  const passed = [
    ...(basis.leader === null ? [] : [t('actions:preflight.leader', { leader: literal(basis.leader) })]),
    ...(effect.kind === 'leaderChanges'
      ? [t('actions:preflight.successors', { count: effect.candidates.length })]
      : []),
    ...(needsServer ? [t('actions:preflight.eligible', { count: effect.candidates.length })] : []),
  ].map((text): PlanCheck => ({ mark: 'ok', text }));
  return isByLeader && passed.length > 0
    ? [...passed, { mark: 'unknown', text: t('model:coverage.unchecked') }]
    : passed;
}
