import type { ServerName } from '#domain/base/ids.ts';
import { compareNames } from '#lib/compare-names.ts';

/**
 * A series' style. The colour identifies its server on every page; the dash distinguishes series on the same server.
 */
export interface SeriesStyle {
  readonly colour: string;
  readonly dash: string | undefined;
}

const colours = 5;
const dashes = [undefined, '7 3', '2 3', '9 3 2 3', '1 5'] as const;

/** Assigns colours by each server's position in the cluster. With more than three lines, dashes differ as well. */
export function seriesStyles(of: readonly ServerName[], servers: readonly ServerName[]): readonly SeriesStyle[] {
  const order = [...new Set([...servers, ...of])].sort((a, b) => compareNames(a, b));
  const colourOf = (server: ServerName) => order.indexOf(server) % colours;
  return of.map((server, index) => {
    const before = of.slice(0, index).filter((other) => colourOf(other) === colourOf(server)).length;
    const dash = of.length > 3 ? index : before;
    return { colour: `var(--series-${String(colourOf(server) + 1)})`, dash: dashes[dash % dashes.length] };
  });
}
