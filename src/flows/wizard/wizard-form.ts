import type { UseFormReturn } from 'react-hook-form';
import type { DraftFault } from '#domain/config/form/draft.ts';
import type { ConfigFields, ConfigOf } from '#domain/config/schema/field.ts';
import type { UnknownField } from '#domain/config/schema/read.ts';

/** A configuration, plus fields that the console does not know but sends along. */
export interface InitialConfig<F extends ConfigFields> {
  readonly config: ConfigOf<F>;
  readonly unknown: readonly UnknownField[];
}

/** How far the input has got. `done`: it was applied and verified. */
export type WizardProgress = 'typing' | 'sent' | 'done';

/** The state of a wizard's form, for both creating and editing. */
export interface WizardForm<F extends ConfigFields> {
  readonly form: UseFormReturn;
  /** The input, as far as it can be parsed. */
  readonly config: ConfigOf<F>;
  readonly faults: readonly DraftFault[];
  readonly unknown: readonly UnknownField[];
  /** Omits all unknown fields; `null` if the existing asset has them. */
  readonly leaveOut: (() => void) | null;
  /** The starting point: a template, a pasted configuration or the existing one. */
  readonly base: ConfigOf<F>;
  /** When a draft restored from before the page load was typed; `null` if none was restored. */
  readonly restoredAt: number | null;
  /** Whether there is input that could be lost. */
  readonly isTouched: boolean;
  /** `null` if nothing was replaced. */
  readonly undo: (() => void) | null;
  /** Resets the form and discards the stored draft. */
  readonly restart: () => void;
  /** `done` discards the stored draft until the user types again. */
  readonly progress: (to: WizardProgress) => void;
  /** The input has been applied. It now conflicts with itself, which is not reported as a problem. */
  readonly isDone: boolean;
}
