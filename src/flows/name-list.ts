import { formatList, formatNumber, type ListKind } from '../ui/locale';
import { literal } from '../widgets/literal';

/** Lists the first `max` names and counts the rest: `n1, n2 and +3`. */
export function nameList(names: readonly string[], max: number, kind: ListKind = 'and'): string {
  const shown = names.slice(0, max).map(literal);
  const rest = names.length - shown.length;
  return formatList(rest > 0 ? [...shown, `+${formatNumber(rest)}`] : shown, kind);
}
