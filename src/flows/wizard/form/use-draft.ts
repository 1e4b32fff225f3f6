import { useController, useFormContext, useWatch } from 'react-hook-form';
import type { Draft } from '#domain/config/form/draft.ts';

/** A form value and its setter. */
export interface DraftValue {
  readonly value: unknown;
  readonly set: (value: Draft) => void;
}

/** Binds a field that has its own control. */
export function useDraft(path: string): DraftValue {
  const { field } = useController({ name: path });
  return { value: field.value, set: (value) => field.onChange(value) };
}

/** Binds whether a field group is present. Its fields have their own controls. */
export function usePart(path: string): DraftValue {
  const { setValue } = useFormContext();
  const value: unknown = useWatch({ name: path });
  return { value, set: (next) => setValue(path, next, { shouldDirty: true }) };
}

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
