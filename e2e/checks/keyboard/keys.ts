import { expect, type Locator, type Page } from '@playwright/test';
import { focusFault, keyTowards } from './focus.ts';

/** The most keys that it may take to get from one control to the next that is needed. */
const maxKeysToReach = 20;

/**
 * A user without a mouse. Only sends key presses to whatever has the focus, counts them, and expects to see the focus
 * before and after each.
 */
export class Keys {
  readonly pressed: string[] = [];
  /** Characters of names and other text, which a mouse would not save. */
  typed = 0;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async press(...keys: readonly string[]) {
    await this.expectFocus();
    for (const key of keys) await this.#send(key);
  }

  async #send(key: string) {
    await this.#page.keyboard.press(key);
    this.pressed.push(key);
    await this.expectFocus();
  }

  async type(text: string) {
    await this.#page.keyboard.type(text);
    this.typed += text.length;
  }

  /** Moves to a control with Tab or Shift+Tab, in a list with `j` and `k`, and in a menu with the arrow keys. */
  async reach(control: Locator) {
    await expect(control).toBeVisible({ timeout: 60_000 });
    await this.expectFocus();
    for (let count = 0; ; count += 1) {
      const key = await control.evaluate(keyTowards);
      if (key === null) return;
      expect(count, `keys to reach ${String(control)}`).toBeLessThan(maxKeysToReach);
      await this.#send(key);
    }
  }

  /** Presses a button, follows a link or opens a row. */
  async activate(control: Locator) {
    await this.reach(control);
    await expect(control).toBeEnabled({ timeout: 60_000 });
    await this.press('Enter');
  }

  /** Replaces the text of a field. */
  async fill(field: Locator, text: string) {
    await this.reach(field);
    if ((await field.inputValue()) !== '') await this.press('ControlOrMeta+a');
    await this.type(text);
    await expect(field).toHaveValue(text);
  }

  /** Opens a page with its shortcut. */
  async go(letter: string, title: string | RegExp) {
    await this.expectFocus();
    // Without a look in between, which on a busy machine could outlast the wait for the second key.
    await this.#page.keyboard.type(`g${letter}`);
    this.pressed.push('g', letter);
    await expect(this.#page.getByRole('heading', { level: 1, name: title })).toBeVisible();
  }

  /** Opens the palette's first result, once that is the expected one. */
  async jump(query: string, first: RegExp) {
    await this.press('Control+k');
    const palette = this.#page.getByRole('dialog', { name: 'Jump to anything' });
    await expect(palette.getByRole('combobox')).toBeFocused();
    await this.type(query);
    await expect(palette.getByRole('option').first()).toHaveText(first);
    await this.press('Enter');
    await expect(palette).toBeHidden();
  }

  async expectFocus() {
    // A page that was just loaded has no focus yet.
    if (this.pressed.length === 0 || (await this.#page.evaluate(focusFault)) === null) return;
    const message = `the focus after ${this.pressed.slice(-8).join(' ')}`;
    await expect.poll(() => this.#page.evaluate(focusFault), { message }).toBeNull();
  }
}
