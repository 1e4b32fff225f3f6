import type { ReactNode } from 'react';
import type { RunControl } from '#domain/runs/run.ts';
import type { ManualSection } from '#text/manual.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { GuardedButton, type GuardedButtonProps } from './guard/guarded-button.tsx';
import { PlanDrawer, type PlanTarget } from './plan/plan-drawer.tsx';

export interface RunDialogProps {
  readonly title: string;
  readonly target: PlanTarget;
  readonly manual: ManualSection;
  /** `plan`: nothing has been started. */
  readonly stage: 'plan' | 'running' | 'ended';
  /** The button that starts the plan; `null` while there is none to start. */
  readonly start: GuardedButtonProps | null;
  /** Makes a new plan from what is left. `isNext`: that is how the run goes on. */
  readonly again: { readonly label: string; readonly isNext: boolean; readonly plan: () => void } | null;
  /** What can be asked of the run now. */
  readonly controls: readonly RunControl[];
  readonly onControl: (control: RunControl) => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** Shows a plan of many steps, starts it and follows its run: for leaders, for spreading replicas and for bulk actions. */
export function RunDialog(props: RunDialogProps) {
  const { title, target, stage, start, again, controls, onControl, onClose, children } = props;
  const { t } = useTranslation();
  const labelOf = (control: RunControl) =>
    control === 'cancel' && stage === 'running' ? t('leaders:stop') : t(`runs:control.${control}`);
  return (
    <PlanDrawer
      manual={props.manual}
      target={target}
      title={title}
      holdsText={stage === 'running'}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t(stage === 'plan' ? 'actions:cancel' : 'actions:close')}</Button>
          {controls.map((control) => (
            <Button key={control} onClick={() => onControl(control)}>
              {labelOf(control)}
            </Button>
          ))}
          {again && stage !== 'running' && (
            <Button {...(again.isNext && { look: 'primary' })} onClick={again.plan}>
              {again.label}
            </Button>
          )}
          {start && stage === 'plan' && <GuardedButton look="primary" {...start} />}
        </>
      }
    >
      {children}
    </PlanDrawer>
  );
}
