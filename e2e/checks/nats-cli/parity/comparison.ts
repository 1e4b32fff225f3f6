import { expect } from '@playwright/test';
import type { Shown } from './shown.ts';

/** What the CLI prints, by row and then under the page's column id or label. */
export type Expected = Readonly<Record<string, Readonly<Record<string, string | number>>>>;

/** The slowest poll of a cluster of this size, and as much again (ms). */
const patience = 30_000;

const nothing = new Set(['0', 'unlimited', 'none', 'never', '—', '']);

/** Compares pages with the CLI, and counts what it has compared. */
export class Comparison {
  private readonly counts = new Map<string, { all: number; notZero: number }>();

  /** Fails unless the page comes to show exactly these rows with these values. */
  async expect(what: string, read: () => Promise<Readonly<Record<string, Shown>>>, expected: Expected): Promise<void> {
    const values = Object.entries(expected).flatMap(([row, fields]) =>
      Object.entries(fields).map(([field, value]) => ({ row, field, value: String(value) })),
    );
    const differences = async () => {
      const shown = await read();
      return [
        ...Object.keys(shown).flatMap((row) => (row in expected ? [] : `${row} is unknown to the CLI`)),
        ...values.flatMap(({ row, field, value }) => {
          const onPage = shown[row]?.[field] ?? 'missing';
          return onPage === value ? [] : `${row}, ${field}: ${onPage} on the page, ${value} by the CLI`;
        }),
      ];
    };
    await expect.poll(differences, { message: what, timeout: patience }).toEqual([]);
    const { all, notZero } = this.counts.get(what) ?? { all: 0, notZero: 0 };
    const set = values.filter(({ value }) => !nothing.has(value));
    this.counts.set(what, { all: all + values.length, notZero: notZero + set.length });
  }

  report(): string {
    const counts = [...this.counts.values()];
    const sum = (field: 'all' | 'notZero') => counts.reduce((total, count) => total + count[field], 0);
    return [...this.counts, ['Total', { all: sum('all'), notZero: sum('notZero') }] as const]
      .map(([what, { all, notZero }]) => `${what}: ${all} values compared, ${notZero} of them not 0`)
      .join('\n');
  }
}
