import type { ConfigFields, ConfigOf } from '#domain/config/schema/field.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from './form-texts.ts';
import type { ShownProblem } from './problems.ts';

/**
 * Servers take `a.b,a.c` for one subject, and the `nats` CLI for two. So a comma is refused where it is typed, and kept
 * in a subject that exists or was imported.
 */
export function commaProblems<F extends ConfigFields>(
  t: Translate,
  fields: F,
  texts: FormTexts,
  { config, base }: { readonly config: ConfigOf<F>; readonly base: ConfigOf<F> },
): readonly ShownProblem[] {
  const [typed, known] = [
    new Map<string, unknown>(Object.entries(config)),
    new Map<string, unknown>(Object.entries(base)),
  ];
  return Object.entries(fields).flatMap(([field, { kind }]): ShownProblem[] => {
    if (kind !== 'subject' && kind !== 'subjects') return [];
    const before = [known.get(field)].flat();
    if (![typed.get(field)].flat().some((one) => /[,，]/.test(String(one)) && !before.includes(one))) return [];
    const text = t(`wizard:comma.${kind}`);
    return [{ id: `${field} comma`, severity: 'error', paths: [field], place: texts.label(field), text, code: null }];
  });
}
