import { clsx } from 'clsx';
import { useLayoutEffect, useRef, useState, type ReactElement } from 'react';
import { useTranslation } from '#ui/translate.ts';
import { useScreenful } from './rotation.ts';
import { screenfulStarts } from './screenfuls.ts';

/** A longer list would keep the other pages waiting for minutes. */
const maxRows = 40;

interface PagedListProps {
  /** The most important first. Each needs a key. */
  readonly rows: readonly ReactElement[];
  /** How many there are in all, if more than `rows`. */
  readonly total?: number;
  /** Must give the list its size, and leave a line of room below it. */
  readonly className: string;
}

/** Shows as many whole rows as fit, and turns to the others by itself. */
export function PagedList({ rows, total = rows.length, className }: PagedListProps) {
  const { t } = useTranslation();
  const listed = rows.slice(0, maxRows);
  if (total > listed.length)
    listed.push(
      <p key="more" className="border-t border-line py-3 text-text-2">
        {t('incidents:more', { count: total - listed.length })}
      </p>,
    );
  const { list, starts } = useStarts(listed.map(({ key }) => key).join());
  const shown = useScreenful(starts.length);
  const [from = 0, to = listed.length] = starts.slice(shown);
  return (
    <div className={clsx('relative min-h-0 min-w-0', className)}>
      <ul ref={list} className="absolute inset-0 overflow-clip">
        {listed.map((row, index) => (
          // The others stay in the layout, so that they can be measured.
          <li key={row.key} className={clsx((index < from || index >= to) && 'invisible absolute inset-x-0 top-0')}>
            {row}
          </li>
        ))}
      </ul>
      {starts.length > 1 && (
        <p data-testid="wall-screenful" className="absolute top-full right-0 leading-none text-text-2">
          {t('wall:screenful', { shown: shown + 1, of: starts.length })}
        </p>
      )}
    </div>
  );
}

/** Measures again when the keys of the rows change, or the size of the list or a row. */
function useStarts(keys: string) {
  const list = useRef<HTMLUListElement>(null);
  const [starts, setStarts] = useState<readonly number[]>([0]);
  useLayoutEffect(() => {
    const element = list.current;
    if (element === null || keys === '') return;
    const heightOf = (part: Element) => part.getBoundingClientRect().height;
    const measure = () => {
      const found = screenfulStarts([...element.children].map(heightOf), heightOf(element) + 0.5);
      setStarts((known) => (known.join() === found.join() ? known : found));
    };
    measure();
    const observer = new ResizeObserver(measure);
    for (const part of [element, ...element.children]) observer.observe(part);
    return () => observer.disconnect();
  }, [keys]);
  return { list, starts: keys === '' ? [0] : starts };
}
