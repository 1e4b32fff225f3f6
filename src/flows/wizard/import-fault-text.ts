import type { Asset, ImportFault } from '#domain/config/form/import-config.ts';
import type { InvalidField } from '#domain/config/schema/read.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList, formatNumber, joinSentences } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';

/** The CLI command that prints an asset's configuration as JSON. */
export const infoCommand: Readonly<Record<Asset, string>> = {
  stream: 'nats stream info --json',
  consumer: 'nats consumer info --json',
};

/** Describes why a pasted or opened configuration is unusable and what to do instead. */
export function describeImportFault(t: Translate, fault: ImportFault, what: Asset): string {
  const command = infoCommand[what];
  if (fault.kind === 'other') return t(`wizard:start.other.${fault.what}`, { command });
  if (fault.kind === 'misread') return describeMisreadFields(t, fault.misread);
  if (fault.kind !== 'notJson') return t(`wizard:start.fault.${fault.kind}`, { command });
  const { found } = fault;
  const position = { line: String(fault.line), column: String(fault.column) };
  return found === ''
    ? t('wizard:start.fault.notJsonEnd', position)
    : t('wizard:start.fault.notJson', { ...position, found: /[\r\n]/.test(found) ? '↵' : literal(found) });
}

function describeMisreadFields(t: Translate, misread: readonly InvalidField[]): string {
  const rest = misread.length - maxPathsShown;
  return joinSentences([
    ...misread
      .slice(0, maxPathsShown)
      .map(({ path, why }) => t(`wizard:start.misread.${why}`, { field: pathText(path) })),
    rest > 0 ? t('wizard:problems.more', { count: rest }) : '',
  ]);
}

/** Maximum paths listed; the rest are counted. */
const maxPathsShown = 12;

export function pathsText(places: readonly Pick<InvalidField, 'path'>[]): string {
  const rest = places.length - maxPathsShown;
  const shown = places.slice(0, maxPathsShown).map(({ path }) => pathText(path));
  return formatList(rest > 0 ? [...shown, `+${formatNumber(rest)}`] : shown, 'comma');
}

const pathText = (path: InvalidField['path']) => shorten(literal(path.join('.')), 60);
