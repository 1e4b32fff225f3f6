import type { UseFormReturn } from 'react-hook-form';
import type { DraftFault } from '../../domain/config/form/draft';
import type { ConfigFields, ConfigOf } from '../../domain/config/schema/field';
import type { UnknownField } from '../../domain/config/schema/read';

/** A configuration, and what is sent beside it though this console does not know it. */
export interface InitialConfig<F extends ConfigFields> {
  readonly config: ConfigOf<F>;
  readonly unknown: readonly UnknownField[];
}

/** How far what is typed has come: `done` is there, and as asked for. */
export type WizardProgress = 'typing' | 'sent' | 'done';

/** What is typed into a wizard, whether it makes something or changes it. */
export interface WizardForm<F extends ConfigFields> {
  readonly form: UseFormReturn;
  /** What is typed, as far as it can be read. */
  readonly config: ConfigOf<F>;
  readonly faults: readonly DraftFault[];
  readonly unknown: readonly UnknownField[];
  /** Sends none of them; `null`: what is there has them. */
  readonly leaveOut: (() => void) | null;
  /** What it began with: a template, what was pasted, what is there. */
  readonly base: ConfigOf<F>;
  /** When what is shown was typed, if that was before the page was loaded; `null`: it begins here. */
  readonly restoredAt: number | null;
  /** There is something to lose. */
  readonly isTouched: boolean;
  /** `null`: nothing was replaced. */
  readonly undo: (() => void) | null;
  /** Back to the beginning; what is kept of it is forgotten. */
  readonly restart: () => void;
  /** What was done is forgotten, until something else is typed. */
  readonly progress: (to: WizardProgress) => void;
  /** What is typed is there: it stands in its own way now, and that is no problem. */
  readonly isDone: boolean;
}
