import type { ProblemParameter } from '#domain/config/schema/problem.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { formatList, formatNumber } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { MessageValues } from '#ui/translate.ts';

/** Maximum names listed; the rest are counted. */
const maxNamesShown = 6;

/** A problem's parameters as message values. `inBytes`: its numbers are bytes. `counted`: the one that selects the plural form. */
export function formatRuleParameters(
  parameters: Readonly<Record<string, ProblemParameter>>,
  inBytes: boolean,
  counted: ProblemParameter | undefined,
): MessageValues {
  return {
    ...Object.fromEntries(
      Object.entries(parameters).map(([name, value]) => [name, formatParameter(value, inBytes)] as const),
    ),
    ...(typeof counted === 'number' ? { count: counted } : {}),
  };
}

function formatParameter(value: ProblemParameter, inBytes: boolean): string {
  if (typeof value === 'number' || typeof value === 'bigint') return inBytes ? formatBytes(value) : formatCount(value);
  if (typeof value === 'string') return fullName(value);
  const rest = value.length - maxNamesShown;
  const names = value.slice(0, maxNamesShown).map((one) => fullName(one));
  return rest > 0 ? formatList([...names, `+${formatNumber(rest)}`], 'comma') : formatList(names);
}
