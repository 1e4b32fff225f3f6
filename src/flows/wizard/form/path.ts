import type { Shape, Shapes } from '#domain/config/schema/field.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from './form-texts.ts';

/** Returns the catalogue field that a dotted path starts with. */
export function fieldOf(path: string): string {
  return path.split('.')[0] ?? '';
}

/** Returns the label of a form path, outermost first: `Sources 2 › Stream`. */
export function labelOfPath(t: Translate, fields: Shapes, texts: FormTexts, path: string): string {
  const [key = '', ...rest] = path.split('.');
  const shape = fields[key];
  if (shape === undefined) return path;
  const parts = [texts.label(key)];
  let within: Shape | undefined = shape;
  for (const step of rest) {
    if (/^\d+$/.test(step)) {
      parts.push(t('wizard:item', { name: parts.pop() ?? '', number: Number(step) + 1 }));
      continue;
    }
    if (within?.kind !== 'part' && within?.kind !== 'parts') break;
    parts.push(texts.partLabel(within.part, step));
    within = within.fields[step];
  }
  return parts.join(' › ');
}

/** The configuration key of a form path, from the field table: `placement.tags`, `sources[1].filter_subject`. */
export function keyOfPath(fields: Shapes, path: string): string {
  const keys: string[] = [];
  let within = fields;
  for (const step of path.split('.')) {
    const shape = within[step];
    // A step that is not a field is an index into a list.
    keys.push(shape === undefined ? `${keys.pop() ?? ''}[${step}]` : shape.wire);
    if (shape?.kind === 'part' || shape?.kind === 'parts') within = shape.fields;
  }
  return keys.join('.');
}
