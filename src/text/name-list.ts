import { literal } from './literal.ts';
import { formatList, formatNumber, type ListKind } from './locale.ts';
import type { Translate } from './translator.ts';

/** Lists the first `max` names and counts the rest: `n1, n2 and 3 more`. */
export function nameList(t: Translate, names: readonly string[], max: number, kind: ListKind = 'and'): string {
  const shown = names.slice(0, max).map(literal);
  const rest = names.length - shown.length;
  if (rest === 0) return formatList(shown, kind);
  const values = { names: formatList(shown, 'comma'), more: formatNumber(rest) };
  return t(kind === 'or' ? 'effects:moreNames.or' : 'effects:moreNames.and', values);
}
