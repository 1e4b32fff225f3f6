import { expect } from '@playwright/test';
import { after, type recordMarks } from '#e2e/support/marks.ts';

/** Milliseconds. Anything slower fails the benchmark. */
const patience = 60_000;

/** When the last of these elements first showed the wanted values after `since`, as recorded in the page (Unix time in ms). */
export async function saidAt(
  marks: Awaited<ReturnType<typeof recordMarks>>,
  keys: readonly string[],
  since: number,
  wanted: Readonly<Record<string, string>>,
): Promise<number> {
  let last = Infinity;
  const look = async () => {
    const entries = await marks.entries();
    const first = (key: string) =>
      after(entries, key, since).find(({ values }) =>
        Object.entries(wanted).every(([attribute, value]) => values[attribute] === value),
      )?.at ?? Infinity;
    last = Math.max(...keys.map(first));
    return last;
  };
  await expect.poll(look, { timeout: patience }).toBeLessThan(Infinity);
  return last;
}
