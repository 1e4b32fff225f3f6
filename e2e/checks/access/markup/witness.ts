import type { Locator, Page } from '@playwright/test';
import { expect } from '#e2e/support/test.ts';

/** A field's text is marked with the field's name, so that seeing it in another field does not count. */
export const marked = (text: string, field: string) => `${text}~${field}`;

export const textsOf = (place: Locator) => () => place.allInnerTexts();

export const attributesOf = (place: Locator, name: string) => () =>
  place.evaluateAll((elements, name) => elements.map((element) => element.getAttribute(name)), name);

/** In ms. The default waits up to a second, which adds up over thousands of fields. */
const intervals = [50, 100, 200];

/** Notes which text was seen in which field, and all that markup could have caused in any frame of the page. */
export class Witness {
  readonly harm: string[] = [];
  readonly #seen = new Map<string, Set<string>>();

  /** Call before the first navigation. */
  static async of(page: Page): Promise<Witness> {
    const witness = new Witness();
    const { harm } = witness;
    page.on('dialog', (dialog) => {
      harm.push(`dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    page.on('pageerror', (error) => harm.push(`error: ${error.message}`));
    page.on('popup', (popup) => harm.push(`popup: ${popup.url()}`));
    page.on('request', (request) => {
      if (!ownPaths.test(new URL(request.url()).pathname)) harm.push(`request: ${request.url()}`);
    });
    await page.exposeFunction('tellWitness', (what: string) => harm.push(what));
    await page.addInitScript(watchDocument);
    return witness;
  }

  /** Expects the marked text of each field among what is rendered in `place`. */
  async sees(text: string, place: Locator, ...fields: readonly string[]): Promise<void> {
    const missing = async () => {
      const shown = (await place.allInnerTexts()).join('\n');
      return fields.filter((field) => !shown.includes(marked(text, field)));
    };
    await expect.poll(missing, { intervals, message: `fields that do not show ${text}` }).toEqual([]);
    for (const field of fields) this.#note(text, field);
  }

  /** For a text without a mark, or one that is not an element's text. `read` must return this field alone. */
  async reads(text: string, field: string, read: () => unknown, expected = text): Promise<void> {
    await expect
      .poll(async () => String(await read()), { intervals, message: `${field} shows ${text}` })
      .toContain(expected);
    this.#note(text, field);
  }

  /** Like `reads`, for a field that shows many texts at once. By default, they are marked. */
  async readsAll(
    texts: readonly string[],
    field: string,
    read: () => unknown,
    expected = (text: string) => marked(text, field),
  ): Promise<void> {
    const missing = async () => {
      const shown = String(await read());
      return texts.map(expected).filter((one) => !shown.includes(one));
    };
    await expect.poll(missing, { intervals, message: `texts that ${field} does not show` }).toEqual([]);
    for (const text of texts) this.#note(text, field);
  }

  /** Expects no harm, and every text in exactly these fields. */
  conclude(texts: readonly string[], fields: readonly string[]): void {
    expect(this.harm).toEqual([]);
    const seen = Object.fromEntries([...this.#seen].map(([field, { size }]) => [field, size]));
    expect(seen).toEqual(Object.fromEntries(fields.map((field) => [field, texts.length])));
    console.log(`${String(texts.length)} texts × ${String(fields.length)} fields shown literally, no harm`);
  }

  #note(text: string, field: string): void {
    this.#seen.set(field, (this.#seen.get(field) ?? new Set<string>()).add(text));
  }
}

const ownPaths =
  /^(\/clusters\/[\w.-]+)?\/(|assets\/[\w.-]+|[\w-]+\.(html|js|json|svg)|blobs\/[\da-f]+|session|clusters|walls|webhook|livez)$/;

function watchDocument() {
  const tell = (what: string) => void (Reflect.get(window, 'tellWitness') as (what: string) => unknown)(what);
  Object.assign(window, { hurt: () => tell('script') });
  document.addEventListener('securitypolicyviolation', (event) => tell(`violation: ${event.violatedDirective}`));
  const foreign = 'img, image, b, i, u, em, h6, base, style, math, object, [srcdoc], script:not([src])';
  const isForeign = (element: Element) =>
    element.matches(`${foreign}, [href^="javascript:"], [href^="data:"], [href^="/hurt"], [style*="hurt"]`) ||
    element.getAttributeNames().some((name) => name.startsWith('on'));
  new MutationObserver((changes) => {
    const nodes = changes.flatMap(({ type, target, addedNodes }) =>
      type === 'childList' ? [...addedNodes] : [target],
    );
    for (const node of nodes.filter((one) => one instanceof Element))
      for (const element of [node, ...node.querySelectorAll('*')].filter(isForeign))
        tell(`element: ${element.outerHTML.slice(0, 100)}`);
  }).observe(document, { subtree: true, childList: true, attributeFilter: ['href', 'style'] });
}
