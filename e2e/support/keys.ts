import { expect, type Locator, type Page } from '@playwright/test';

/** The most keys that it may take to get from one control to the next that is needed. */
const maxKeysToReach = 20;

/** A user without a mouse. Only sends key presses to whatever has the focus, and expects to see the focus before and after each. */
export class Keys {
  readonly #pressed: string[] = [];
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async press(...keys: readonly string[]): Promise<void> {
    await this.#expectFocus();
    for (const key of keys) await this.#send(key);
  }

  async #send(key: string): Promise<void> {
    await this.#page.keyboard.press(key);
    this.#pressed.push(key);
    await this.#expectFocus();
  }

  /** Moves to a control with Tab or Shift+Tab, in a list with `j` and `k`, and in a menu with the arrow keys. */
  async reach(control: Locator): Promise<void> {
    await expect(control).toBeVisible({ timeout: 60_000 });
    await this.#expectFocus();
    for (let count = 0; ; count += 1) {
      const key = await control.evaluate(keyTowards);
      if (key === null) return;
      expect(count, `keys to reach ${String(control)}`).toBeLessThan(maxKeysToReach);
      await this.#send(key);
    }
  }

  /** Presses a button, follows a link or opens a row. */
  async activate(control: Locator): Promise<void> {
    await this.reach(control);
    await expect(control).toBeEnabled({ timeout: 60_000 });
    await this.press('Enter');
  }

  /** Replaces the text of a field. */
  async fill(field: Locator, text: string): Promise<void> {
    await this.reach(field);
    if ((await field.inputValue()) !== '') await this.press('ControlOrMeta+a');
    await this.#page.keyboard.type(text);
    await expect(field).toHaveValue(text);
  }

  /** Opens the palette's first result, once that is the expected one. */
  async jump(query: string, first: RegExp): Promise<void> {
    await this.press('Control+k');
    const palette = this.#page.getByRole('dialog', { name: 'Jump to anything' });
    await expect(palette.getByRole('combobox')).toBeFocused();
    await this.#page.keyboard.type(query);
    await expect(palette.getByRole('option').first()).toHaveText(first);
    await this.press('Enter');
    await expect(palette).toBeHidden();
  }

  async #expectFocus(): Promise<void> {
    // A page that was just loaded has no focus yet.
    if (this.#pressed.length === 0 || (await this.#page.evaluate(focusFault)) === null) return;
    const message = `the focus after ${this.#pressed.slice(-8).join(' ')}`;
    await expect.poll(() => this.#page.evaluate(focusFault), { message }).toBeNull();
  }
}

/** Runs in the page: why a sighted user could not tell where the focus is, or `null` if they can. */
function focusFault(): string | null {
  const focused = document.activeElement;
  if (focused === null || focused === document.body) return 'nothing has the focus';
  const name = focused.outerHTML.slice(0, 200);
  const isRinged = (element: Element | null) => element !== null && getComputedStyle(element).outlineStyle !== 'none';
  // A heading or a new page takes the focus only to be read out, and a text field shows its caret.
  const needsRing = !focused.matches('h1, h2, main[data-quiet], [role=combobox]');
  if (needsRing && !isRinged(focused) && !isRinged(focused.closest('label'))) return `no focus ring on ${name}`;
  const shown = focused.matches('.sr-only') ? (focused.closest('label') ?? focused) : focused;
  const isOnTop = [...shown.getClientRects()].some((box) => {
    const [left, right] = [Math.max(box.left, 0), Math.min(box.right, innerWidth)];
    const [top, bottom] = [Math.max(box.top, 0), Math.min(box.bottom, innerHeight)];
    return [0.1, 0.5, 0.9].some((share) =>
      shown.contains(document.elementFromPoint(left + (right - left) * share, top + (bottom - top) * share)),
    );
  });
  return isOnTop ? null : `out of view or covered: ${name}`;
}

/** Runs in the page: the key that leads towards an element, or `null` once it has the focus. */
function keyTowards(target: Element): string | null {
  const focused = document.activeElement ?? document.body;
  if (focused === target) return null;
  const isAhead = (focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  const shares = (selector: string) => target.closest(selector)?.contains(focused) === true;
  if (shares('[role=menu]')) return isAhead ? 'ArrowDown' : 'ArrowUp';
  // In a text field, `j` is a letter.
  if (target.matches('[data-index]') && !focused.matches('textarea, input:not([type=checkbox])'))
    return shares('[role=grid]') && focused.matches('[data-index]') && !isAhead ? 'k' : 'j';
  return isAhead ? 'Tab' : 'Shift+Tab';
}
