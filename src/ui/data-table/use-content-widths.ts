import { useEffect, useState, type RefObject } from 'react';
import { noWidths, type ColumnWidths } from './column-widths.ts';

/** Changes gather for this long (ms), so that a table that fills or scrolls is not measured in every frame. */
const pause = 100;

const maxLinesPerTask = 8;

/** In px. Widths grow in such steps, so that one more digit rarely moves a column. */
const step = 8;

const lineSelector = '[data-cells]';

/** What each column needs for all that it has shown. This only grows, or columns would move back and forth. */
export function useContentWidths(table: RefObject<HTMLElement | null>): ColumnWidths {
  const [widths, setWidths] = useState(noWidths);
  useEffect(() => {
    const element = table.current;
    if (element === null) return;
    const changed = new Set(element.querySelectorAll<HTMLElement>(lineSelector));
    const known = new Map<string, number>();
    let hasGrown = false;
    const measure = () => {
      const lines = [...changed].slice(0, maxLinesPerTask);
      for (const line of lines) changed.delete(line);
      for (const [id, width] of measureCells(lines.filter((line) => line.closest('[role="grid"]') === element))) {
        if (width <= (known.get(id) ?? 0)) continue;
        known.set(id, width);
        hasGrown = true;
      }
      timer = changed.size > 0 ? setTimeout(measure) : undefined;
      element.toggleAttribute('data-measuring', timer !== undefined);
      if (timer !== undefined || !hasGrown) return;
      hasGrown = false;
      setWidths(new Map(known));
    };
    let timer: ReturnType<typeof setTimeout> | undefined = setTimeout(measure, pause);
    const observer = new MutationObserver((records) => {
      for (const line of records.flatMap(linesOf)) changed.add(line);
      timer ??= setTimeout(measure, pause);
      element.toggleAttribute('data-measuring', true);
    });
    observer.observe(element, { subtree: true, childList: true, characterData: true });
    return () => {
      observer.disconnect();
      clearTimeout(timer);
    };
  }, [table]);
  return widths;
}

/** The line that has changed, or those that were added. */
function linesOf({ target, addedNodes }: MutationRecord): readonly HTMLElement[] {
  const around = (target instanceof Element ? target : target.parentElement)?.closest<HTMLElement>(lineSelector);
  if (around) return [around];
  return [...addedNodes].flatMap((node) =>
    node instanceof Element ? [...node.querySelectorAll<HTMLElement>(lineSelector)] : [],
  );
}

/** Each line is a grid of its own, whose cells take their contents' widths for a moment. Nothing is painted meanwhile. */
function measureCells(lines: readonly HTMLElement[]): readonly (readonly [id: string, width: number])[] {
  const templates = new Map(lines.map((line) => [line, line.style.gridTemplateColumns]));
  for (const line of lines) line.style.gridTemplateColumns = `repeat(${String(line.children.length)}, max-content)`;
  const widths = lines
    .flatMap((line) => [...line.children])
    .flatMap((cell) => {
      const id = cell.getAttribute('data-column') ?? cell.getAttribute('data-heads');
      const width = cell instanceof HTMLElement ? cell.offsetWidth : 0;
      return id === null || width === 0 ? [] : [[id, Math.ceil((width + 1) / step) * step] as const];
    });
  for (const [line, template] of templates) line.style.gridTemplateColumns = template;
  return widths;
}
