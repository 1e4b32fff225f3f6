import { useFormFrame } from './frame.tsx';
import { ShapeControl } from './shape-control.tsx';

/** Renders the control for a catalogue field by name. */
export function FieldControl({ field }: { readonly field: string }) {
  const { fields, texts } = useFormFrame();
  const shape = fields[field];
  if (shape === undefined) return null;
  return (
    <div data-testid="wizard-field" data-name={field} className="min-w-0">
      <ShapeControl place={{ path: field, shape, label: texts.label(field), help: texts.help(field) }} />
    </div>
  );
}
