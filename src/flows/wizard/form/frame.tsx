import { createContext, use, type ReactNode } from 'react';
import type { Limit } from '../../../domain/base/count';
import type { Version } from '../../../domain/base/version';
import type { ConfigFields, EditRestriction } from '../../../domain/config/schema/field';
import { invariant } from '../../../lib/invariant';
import type { FormTexts } from './form-texts';
import type { ShownProblem } from './problems';

/** What every control of a form needs to know. */
export interface FormFrame {
  readonly fields: ConfigFields;
  readonly words: FormTexts;
  readonly problems: readonly ShownProblem[];
  /** Fields that cannot be changed, and why. */
  readonly locks: ReadonlyMap<string, EditRestriction>;
  /** Something was typed: an empty form is not scolded field by field. */
  readonly isTouched: boolean;
  /** The lowest in the cluster; `null`: not known. */
  readonly version: Version | null;
  /** What these servers put in place of fields that are left empty, where their limits decide it. */
  readonly filledIn?: Readonly<Record<string, Limit>>;
  /** What a name could be, where something is known: offered beside what is typed, never instead of it. */
  readonly suggestions?: (path: string) => readonly string[];
}

const Frame = createContext<FormFrame | null>(null);

export function FormFrameProvider({ frame, children }: { readonly frame: FormFrame; readonly children: ReactNode }) {
  return <Frame value={frame}>{children}</Frame>;
}

export function useFormFrame(): FormFrame {
  const frame = use(Frame);
  invariant(frame !== null, 'a control needs a FormFrameProvider');
  return frame;
}
