import { formatList, formatNumber } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';

const maxNamesShown = 6;

/** A name from a server, for use in a sentence. */
export function nameText(name: string): string {
  return fullName(name);
}

/** The first few names. The rest are counted. */
export function nameList(names: readonly string[]): string {
  const shown = names.slice(0, maxNamesShown).map(nameText);
  const rest = names.length - shown.length;
  return rest === 0 ? formatList(shown) : formatList([...shown, `+${formatNumber(rest)}`], 'comma');
}
