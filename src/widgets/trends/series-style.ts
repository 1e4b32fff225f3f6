import type { ServerName } from '#domain/base/ids.ts';
import { compareNames } from '#lib/compare-names.ts';
import { seriesShades, type Layer } from '#ui/time-chart/chart.ts';

const dashes = [undefined, '6 3', '2 2', '8 2 2 2', '1 4'] as const;

/** The look of the line at `index`. Its colour follows its server's place among all, and lines of one colour get dashes. */
export function seriesStyle(
  lines: readonly ServerName[],
  index: number,
  servers: readonly ServerName[],
): Pick<Layer, 'shade' | 'dash'> {
  const order = [...new Set([...servers, ...lines])].sort((a, b) => compareNames(a, b));
  const shades = lines.map((server) => seriesShades[order.indexOf(server) % seriesShades.length]);
  const before = shades.slice(0, index).filter((shade) => shade === shades[index]).length;
  return { shade: shades[index] ?? 'muted', dash: dashes[before % dashes.length] };
}
