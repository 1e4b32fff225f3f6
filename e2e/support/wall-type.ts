import type { Page } from '@playwright/test';

export const wallScreens = {
  '1080p': { width: 1920, height: 1080 },
  '4k': { width: 3840, height: 2160 },
  portrait: { width: 1080, height: 1920 },
} as const;

/** The computed sizes of a wall's visible text, and whatever makes it hard to read from afar. */
export function measureWall(page: Page) {
  return page.evaluate(async () => {
    await document.fonts.ready;
    // Lists measure themselves after a change of size.
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const main = document.querySelector('main')!;
    const screen = main.getBoundingClientRect();
    const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
    const faults: string[] = [];
    const sizes: number[] = [];
    const lines: { text: string; parent: Element; box: DOMRect }[] = [];
    while (walker.nextNode()) {
      const text = walker.currentNode.textContent?.trim() ?? '';
      const parent = walker.currentNode.parentElement!;
      if (text === '' || !parent.checkVisibility({ visibilityProperty: true })) continue;
      sizes.push(Number.parseFloat(getComputedStyle(parent).fontSize));
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      // A text that is too long ends in an ellipsis, so only its first line must be whole.
      const [line] = (parent.matches('[data-label]') ? parent : range).getClientRects();
      if (line === undefined || parent.matches('.truncate')) continue;
      // The box of a line is higher than its letters.
      const box = new DOMRect(line.x + 1, line.y + line.height * 0.2, line.width - 2, line.height * 0.6);
      const room = parent.closest('ul')?.getBoundingClientRect() ?? screen;
      if (box.left < room.left || box.right > room.right || box.top < room.top || box.bottom > room.bottom)
        faults.push(`cut off: ${text}`);
      for (const { box: other, text: otherText } of lines)
        if (box.left < other.right && other.left < box.right && box.top < other.bottom && other.top < box.bottom)
          faults.push(`overlaps: ${text} and ${otherText}`);
      lines.push({ text, parent, box });
    }
    const { scrollWidth, scrollHeight } = document.scrollingElement!;
    if (scrollWidth > innerWidth || scrollHeight > innerHeight) faults.push('scrolls');
    if (main.querySelector('a, button, input, dialog')) faults.push('has a control');
    return { smallest: Math.round(Math.min(...sizes)), largest: Math.round(Math.max(...sizes)), faults };
  });
}
