import { createContext, use, type ReactNode } from 'react';
import type { Limit } from '#domain/base/count.ts';
import type { Version } from '#domain/base/version.ts';
import type { ConfigFields, EditRestriction } from '#domain/config/schema/field.ts';
import { invariant } from '#lib/invariant.ts';
import type { FormTexts } from './form-texts.ts';
import type { ShownProblem } from './problems.ts';

/** Context shared by all controls of a form. */
export interface FormFrame {
  readonly fields: ConfigFields;
  readonly texts: FormTexts;
  readonly problems: readonly ShownProblem[];
  /** Fields that cannot be changed, with the reason. */
  readonly locks: ReadonlyMap<string, EditRestriction>;
  /** The parsed input, from which the locked fields show their values. */
  readonly values?: Readonly<Record<string, unknown>>;
  /** Leads to the conversion, for the fields that only it can change. */
  readonly conversion?: { readonly href: string; readonly fields: readonly string[] } | undefined;
  /** Whether the user has typed anything. An untouched form shows no field errors. */
  readonly isTouched: boolean;
  /** The lowest version in the cluster; `null` if unknown. */
  readonly version: Version | null;
  /** The values that these servers use for empty fields, where their limits determine them. */
  readonly filledIn?: Readonly<Record<string, Limit>>;
  /** Suggested names for a field. They never replace what the user typed. */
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
