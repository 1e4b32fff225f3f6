import { clsx } from 'clsx';
import { useMemo } from 'react';
import { lineDifference, type DifferenceRow } from '#domain/messages/bodies/line-difference.ts';
import { literalContent } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';

interface DifferenceViewProps {
  readonly titles: readonly [before: string, after: string];
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** The lines are those of a structure, in which a comma only says that another line follows. */
  readonly isStructure: boolean;
}

/** Unchanged lines that are shown around a change. */
const contextLines = 6;
const maxRows = 500;
/** Characters shown of a line before its change, and from there on. */
const maxLength = { before: 200, after: 2000 } as const;

export const withoutComma = (line: string) => line.replace(/,$/, '');

/** Spaces show here anyway, and lines may break at them. */
const shownText = (text: string) => literalContent(text).replaceAll('\u00a0', ' ');

/** Two texts side by side, with what differs marked. */
export function DifferenceView({ titles, before, after, isStructure }: DifferenceViewProps) {
  const { t } = useTranslation();
  const rows = useMemo(
    () => aroundChanges(lineDifference(before, after, isStructure ? withoutComma : undefined)),
    [before, after, isStructure],
  );
  if (rows.every((row) => 'rows' in row)) return <p className="p-2 text-text-2">{t('messages:body.same')}</p>;
  return (
    <div
      role="group"
      aria-label={t('messages:body.difference')}
      tabIndex={0}
      className="max-h-[calc(60*var(--vh))] min-h-0 overflow-y-auto pb-1 focus-visible:focus-ring-inset"
    >
      <table className="type-mono w-full table-fixed">
        <thead>
          <tr>
            {titles.map((title) => (
              <th key={title} scope="col" className="type-strong px-2 py-1 text-left">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) => (
            <tr key={at}>
              {'rows' in row ? (
                <td colSpan={2} className="type-small py-1 text-center text-text-3">
                  {t(row.changed > 0 ? 'messages:body.moreChanges' : 'messages:body.moreLines', {
                    count: row.changed || row.rows,
                  })}
                </td>
              ) : (
                <>
                  <Side side="before" row={row} />
                  <Side side="after" row={row} />
                </>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Rows that are left out, and how many of them differ. */
interface Gap {
  rows: number;
  changed: number;
}

/** With many changes, they take the place of the lines around them. */
function aroundChanges(rows: readonly DifferenceRow[]): readonly (DifferenceRow | Gap)[] {
  const changes = rows.filter(({ isSame }) => !isSame).length;
  const isNear = (at: number, by: number) =>
    rows.slice(Math.max(at - by, 0), at + by + 1).some(({ isSame }) => !isSame);
  const fits = changes <= maxRows && rows.filter((_, at) => isNear(at, contextLines)).length <= maxRows;
  const shown: (DifferenceRow | Gap)[] = [];
  let count = 0;
  for (const [at, row] of rows.entries()) {
    const last = shown.at(-1);
    if (count < maxRows && isNear(at, fits ? contextLines : 0)) {
      shown.push(row);
      count += 1;
    } else if (last !== undefined && 'rows' in last) {
      last.rows += 1;
      last.changed += Number(!row.isSame);
    } else shown.push({ rows: 1, changed: Number(!row.isSame) });
  }
  return shown;
}

const sides = {
  before: { Change: 'del', sign: '−', line: 'bg-crit-tint', words: 'bg-crit/25' },
  after: { Change: 'ins', sign: '+', line: 'border-l bg-ok-tint', words: 'bg-ok/25' },
} as const;

function Side({ side, row }: { readonly side: keyof typeof sides; readonly row: DifferenceRow }) {
  const { Change, sign, line, words } = sides[side];
  const text = row[side];
  const cell = clsx('border-line py-px pr-2 align-top', side === 'after' && 'border-l');
  if (text === null) return <td className={clsx(cell, 'hatched')} />;
  const [start, changed, end] = row.isSame
    ? ['', '', text]
    : changeIn(text, row[side === 'before' ? 'after' : 'before']);
  const cut = (part: string) => shownText(part.length > maxLength.after ? `${part.slice(0, maxLength.after)}…` : part);
  return (
    <td className={clsx(cell, row.isSame ? 'text-text-2' : line)}>
      <div className="flex">
        <span className="w-5 shrink-0 text-center text-text-2 select-none">{!row.isSame && sign}</span>
        <bdi className="min-w-0 whitespace-pre-wrap wrap-anywhere">
          {shownText(start.length > maxLength.before ? `…${start.slice(-maxLength.before)}` : start)}
          {changed !== '' && (
            <Change className={clsx('rounded-xs no-underline', words)}>{shownText(bothEnds(changed))}</Change>
          )}
          {cut(end)}
        </bdi>
      </div>
    </td>
  );
}

/** A change differs at both of its ends. */
function bothEnds(change: string): string {
  const half = maxLength.after / 2;
  return change.length > maxLength.after ? `${change.slice(0, half)}…${change.slice(-half)}` : change;
}

/** Splits a line into the words before its change, the change, and the rest. */
function changeIn(text: string, other: string | null): readonly [string, string, string] {
  const wordsOf = (line: string) => line.match(/\w+|\s+|./gsu) ?? [];
  const words = wordsOf(text);
  const { start, end } = commonEnds(words, wordsOf(other ?? /^\s*/.exec(text)?.[0] ?? ''));
  const part = (from: number, to?: number) => words.slice(from, to).join('');
  return [part(0, start), part(start, words.length - end), part(words.length - end)];
}

/** How many items two lists have in common at their start, and then at their end. */
function commonEnds(a: readonly string[], b: readonly string[]) {
  const most = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < most && a[start] === b[start]) start += 1;
  while (start + end < most && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  return { start, end };
}
