import { readFileSync } from 'node:fs';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';

const units = { s: 1000, min: 60_000, h: 3_600_000 };

/** The time within which docs/reference/findings.md says that a finding is raised, in ms. */
export function statedTime(code: FindingCode): number {
  const manual = readFileSync(new URL('../../docs/reference/findings.md', import.meta.url), 'utf8');
  const [, amount, unit] = new RegExp(`^\\| \`${code}\` \\|.*\\| (\\d+) (s|min|h) \\|$`, 'm').exec(manual) ?? [];
  if (amount === undefined) throw new Error(`docs/reference/findings.md states no time for ${code}`);
  return Number(amount) * units[unit as keyof typeof units];
}
