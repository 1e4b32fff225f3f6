import type { Frame, Page } from '@playwright/test';

interface ShownText {
  readonly full: string;
  /** What is drawn before CSS cuts it off. */
  readonly label: string;
  readonly visible: string;
  /** Shown by `Name` as one of a kind, or by a drawing. */
  readonly isName: boolean;
  /** Numbers the list or drawing that it is in, and names the column. */
  readonly place: string;
  readonly row: string | null;
}

/** Every text on the page, with what can be seen of it. What scrolling brings into view counts as seen. */
export function shownTexts(page: Page | Frame): Promise<readonly ShownText[]> {
  return page.evaluate(async () => {
    await document.fonts.ready;
    // Labels are made in a frame's last step. This observer is called after the page's own.
    await new Promise((resolve) => new ResizeObserver(resolve).observe(document.body));
    while (document.querySelector('[data-fitting]')) await new Promise(requestAnimationFrame);

    const clipOf = (start: Element) => {
      const clip = { left: -Infinity, right: Infinity, top: -Infinity, bottom: Infinity };
      for (let element: Element | null = start; element !== null; element = element.parentElement) {
        const { overflowX, display, textOverflow, fontSize } = getComputedStyle(element);
        if (overflowX === 'auto' || overflowX === 'scroll') break;
        if (overflowX === 'visible' || (display === 'inline' && element instanceof HTMLElement)) continue;
        const box = element.getBoundingClientRect();
        const hasEllipsis = textOverflow === 'ellipsis' && element.scrollWidth > element.clientWidth;
        const inset = hasEllipsis ? parseFloat(getComputedStyle(element).paddingRight) + parseFloat(fontSize) / 2 : 0;
        clip.left = Math.max(clip.left, box.left);
        clip.right = Math.min(clip.right, box.right - inset);
        clip.top = Math.max(clip.top, box.top);
        clip.bottom = Math.min(clip.bottom, box.bottom);
      }
      return clip;
    };
    const visibleOf = (node: Text) => {
      const clip = clipOf(node.parentElement!);
      const range = new Range();
      const isSeen = (from: number, to: number) => {
        range.setStart(node, from);
        range.setEnd(node, to);
        const { left, right, top, bottom, width } = range.getBoundingClientRect();
        // The box of a letter is higher than the letter.
        const slack = parseFloat(getComputedStyle(node.parentElement!).fontSize) / 3;
        const isBetween = top + slack >= clip.top && bottom - slack <= clip.bottom;
        return width === 0 || (left >= clip.left - 1.5 && right <= clip.right + 1.5 && isBetween);
      };
      return isSeen(0, node.length)
        ? node.data
        : node.data.replace(/./gs, (one, at: number) => (isSeen(at, at + 1) ? one : ''));
    };
    // A pseudo-element cannot be measured, so a real one takes its place for a moment.
    const visibleOfLabel = (element: Element, label: string) => {
      const copy = element.appendChild(document.createElement('span'));
      Object.assign(copy.style, { position: 'absolute', inset: '0' });
      const visible = visibleOf(copy.appendChild(new Text(label)));
      copy.remove();
      return visible;
    };

    const kinds = '[role=grid], table, ul, ol, svg, section, dialog, main';
    const lists = [...document.querySelectorAll(kinds)];
    const walker = document.createTreeWalker(document.querySelector('dialog[open]') ?? document.body, 4);
    const nodes: Text[] = [];
    while (walker.nextNode()) nodes.push(walker.currentNode as Text);
    return nodes.flatMap((node) => {
      const element = node.parentElement!;
      if (!element.checkVisibility({ visibilityProperty: true }) || element.closest('.sr-only, title')) return [];
      const { label, name } = element.dataset;
      return {
        full: name ?? node.data,
        label: label ?? node.data,
        visible: label === undefined ? visibleOf(node) : visibleOfLabel(element, label),
        isName: name !== undefined || element.matches('.fitted'),
        place: `${lists.indexOf(element.closest(kinds)!)} ${element.closest('[data-column]')?.getAttribute('data-column')}`,
        row: element.closest('[data-row]')?.getAttribute('data-row') ?? null,
      };
    });
  });
}

/** Long names may be shortened. One of this length has nothing to spare. */
const maxWholeName = 4;

/** Names that CSS cuts off, that are shortened needlessly or that widen the page, and different texts that look the same in one list or drawing. */
export async function nameFaults(page: Page | Frame): Promise<readonly string[]> {
  const faults = new Set<string>();
  const meanings = new Map<string, string>();
  for (const { full, label, visible, isName, place } of await shownTexts(page)) {
    if (isName && visible !== label) faults.add(`"${label}" is cut to "${visible}"`);
    if (isName && label !== full && full.length <= maxWholeName) faults.add(`"${full}" is shortened to "${label}"`);
    const other = meanings.get(`${place} ${visible}`) ?? full;
    if (other !== full && visible.trim() !== '') faults.add(`"${other}" and "${full}" both read "${visible}"`);
    meanings.set(`${place} ${visible}`, full);
  }
  if (await page.locator('main').evaluate((main) => main.scrollWidth > main.clientWidth)) faults.add('too wide');
  return [...faults];
}
