import { clsx } from 'clsx';
import {
  useId,
  type ComponentProps,
  type ReactNode,
  type SelectHTMLAttributes,
  type TextareaHTMLAttributes,
} from 'react';
import { FieldCaption, type ConfigKeyProp } from './field-caption.tsx';

const box =
  'w-full rounded-control border border-line-strong bg-canvas px-2 text-text placeholder:text-text-3 aria-invalid:border-crit disabled:text-text-3';

interface FieldParts extends ConfigKeyProp {
  readonly label: string;
  /** Shown below the field, even while there is an error. */
  readonly hint?: ReactNode;
  /** The validation error. */
  readonly error?: string | undefined;
  /** Shows the label only to screen readers. */
  readonly labelHidden?: boolean | undefined;
}

interface Wiring {
  readonly id: string;
  readonly 'aria-invalid': true | undefined;
  readonly 'aria-describedby': string | undefined;
}

function Field({
  label,
  hint,
  error,
  labelHidden,
  configKey,
  children,
}: FieldParts & { readonly children: (w: Wiring) => ReactNode }) {
  const id = useId();
  const note = `${id}-note`;
  const hasNote = hint !== undefined || error !== undefined;
  return (
    <div className="flex min-w-0 flex-col gap-1">
      <FieldCaption label={label} configKey={configKey}>
        <label htmlFor={id} className={labelHidden === true ? 'sr-only' : 'type-label text-text-3'}>
          {label}
        </label>
      </FieldCaption>
      {children({
        id,
        'aria-invalid': error === undefined ? undefined : true,
        'aria-describedby': hasNote ? note : undefined,
      })}
      {hasNote && (
        <div id={note} className="type-small text-text-3">
          {error !== undefined && <p className="text-crit-ink">{error}</p>}
          {hint !== undefined && <p>{hint}</p>}
        </div>
      )}
    </div>
  );
}

type FieldInputProps<T> = Omit<T, 'id' | 'className' | 'aria-invalid' | 'aria-describedby'> &
  FieldParts & { readonly mono?: boolean };

/** A single-line input with label, hint and error. */
export function TextField({
  label,
  hint,
  error,
  labelHidden,
  configKey,
  mono,
  ...rest
}: FieldInputProps<ComponentProps<'input'>>) {
  return (
    <Field {...{ label, hint, error, labelHidden, configKey }}>
      {(wiring) => (
        <input
          autoComplete="off"
          spellCheck={false}
          {...rest}
          {...wiring}
          className={clsx(box, 'h-8 pointer-coarse:h-10', mono === true && 'type-mono')}
        />
      )}
    </Field>
  );
}

/** A multi-line input. */
export function TextArea({
  label,
  hint,
  error,
  labelHidden,
  configKey,
  mono,
  ...rest
}: FieldInputProps<TextareaHTMLAttributes<HTMLTextAreaElement>>) {
  return (
    <Field {...{ label, hint, error, labelHidden, configKey }}>
      {(wiring) => (
        <textarea
          spellCheck={false}
          rows={3}
          {...rest}
          {...wiring}
          className={clsx(box, 'resize-y py-1.5', mono === true && 'type-mono')}
        />
      )}
    </Field>
  );
}

/** A picker for one file. */
export function FileField({ onFile, ...field }: FieldParts & { readonly onFile: (file: File | null) => void }) {
  return (
    <Field {...field}>
      {(wiring) => (
        <input
          {...wiring}
          type="file"
          className="type-small text-text-2 file:mr-2 file:h-7 file:rounded-control file:border file:border-line-strong file:px-2 file:text-text"
          onChange={(event) => onFile(event.target.files?.[0] ?? null)}
        />
      )}
    </Field>
  );
}

export interface Option<Value extends string> {
  readonly value: Value;
  readonly label: string;
}

export interface SelectProps<Value extends string> extends FieldParts {
  readonly value: Value;
  readonly options: readonly Option<Value>[];
  readonly onValue: (value: Value) => void;
  readonly disabled?: SelectHTMLAttributes<HTMLSelectElement>['disabled'];
}

/** The native select, which works best on phones and with screen readers and needs no script. */
export function Select<Value extends string>({ value, options, onValue, disabled, ...field }: SelectProps<Value>) {
  return (
    <Field {...field}>
      {(wiring) => (
        <select
          {...wiring}
          value={value}
          disabled={disabled}
          className={clsx(box, 'h-8 pointer-coarse:h-10')}
          onChange={(event) => {
            const chosen = options.find((option) => option.value === event.target.value);
            if (chosen !== undefined) onValue(chosen.value);
          }}
        >
          {options.map((option) => (
            <option key={option.value} value={option.value}>
              {option.label}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}
