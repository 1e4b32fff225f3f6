import type { ReactNode } from 'react';
import { useFormFrame } from './frame';
import type { FormFieldSlot } from './notes';
import { keyOfPath } from './path';

/** A field's configuration key. It stays outside the label, so that it is not part of the control's accessible name. */
export function ConfigKey({ path }: { readonly path: string }) {
  const { fields } = useFormFrame();
  return (
    <code translate="no" className="type-mono min-w-0 wrap-anywhere text-text-3">
      {keyOfPath(fields, path)}
    </code>
  );
}

/** The visible heading of a fieldset, with its key. The accessible name comes from the fieldset's hidden legend. */
export function GroupCaption({ place }: { readonly place: FormFieldSlot }) {
  return (
    <div className="flex min-w-0 flex-wrap items-baseline gap-x-2">
      <span aria-hidden className="type-label text-text-3">
        {place.label}
      </span>
      <ConfigKey path={place.path} />
    </div>
  );
}

/** Shows the key beside the label of a `TextField` or `TextArea`. The input and its notes each take a full row. */
export function WithConfigKey({ path, children }: { readonly path: string; readonly children: ReactNode }) {
  return (
    <div className="flex min-w-0 flex-wrap items-baseline gap-x-2 gap-y-1 [&_label]:order-first [&>div]:contents [&>div>div]:w-full">
      <ConfigKey path={path} />
      {children}
    </div>
  );
}
