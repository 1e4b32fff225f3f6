import type { Page } from '@playwright/test';

/** The attribute values of an element, and when they first appeared. */
export interface MarkEntry {
  /** Unix time in milliseconds. The page and the test share a clock. */
  readonly at: number;
  readonly key: string;
  readonly values: Readonly<Record<string, string>>;
}

declare global {
  interface Window {
    conclaveMarks?: { at: number; key: string; values: Record<string, string> }[];
  }
}

/**
 * Records every change to the elements that match a selector from now on, including those that polling would miss.
 * `key` is the attribute that identifies an element (several are joined with slashes); `attributes` are the ones recorded.
 */
export async function recordMarks(
  page: Page,
  selector: string,
  key: string | readonly string[],
  attributes: readonly string[],
) {
  await page.evaluate(
    ([wanted, keyNames, names]) => {
      const log: { at: number; key: string; values: Record<string, string> }[] = [];
      window.conclaveMarks = log;
      const last = new Map<string, string>();
      const look = () => {
        const at = Date.now();
        for (const element of document.querySelectorAll(wanted)) {
          const name = keyNames.map((attribute) => element.getAttribute(attribute) ?? '').join('/');
          const values = Object.fromEntries(
            names.map((attribute) => [attribute, element.getAttribute(attribute) ?? '']),
          );
          const text = JSON.stringify(values);
          if (last.get(name) === text) continue;
          last.set(name, text);
          log.push({ at, key: name, values });
        }
      };
      look();
      new MutationObserver(look).observe(document.body, { subtree: true, childList: true, attributes: true });
    },
    [selector, [key].flat(), [...attributes]] as const,
  );
  return {
    entries: async (): Promise<readonly MarkEntry[]> => page.evaluate(() => window.conclaveMarks ?? []),
  };
}

/** The entries for one element after a time, in order. An entry from that same millisecond counts as earlier. */
export function after(entries: readonly MarkEntry[], key: string, at: number): readonly MarkEntry[] {
  return entries.filter((entry) => entry.key === key && entry.at > at);
}
