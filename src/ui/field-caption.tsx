import type { ReactNode } from 'react';

export interface ConfigKeyProp {
  /** The configuration key that the field sets, such as `max_age`. It is not part of the accessible name. */
  readonly configKey?: string | undefined;
}

interface FieldCaptionProps extends ConfigKeyProp {
  /** The text that `children` shows. */
  readonly label: string;
  readonly children: ReactNode;
}

/** A field's label, followed by its configuration key unless that only repeats it. */
export function FieldCaption({ label, configKey, children }: FieldCaptionProps) {
  if (configKey === undefined || configKey === label.toLowerCase()) return children;
  return (
    <div className="flex min-w-0 flex-wrap items-baseline gap-x-2">
      {children}
      <code translate="no" className="type-mono min-w-0 wrap-anywhere text-text-3">
        {configKey}
      </code>
    </div>
  );
}

/** The visible heading of a fieldset. The accessible name comes from the fieldset's hidden legend. */
export function GroupCaption({ label, configKey }: ConfigKeyProp & { readonly label: string }) {
  return (
    <FieldCaption label={label} configKey={configKey}>
      <span aria-hidden className="type-label text-text-3">
        {label}
      </span>
    </FieldCaption>
  );
}
