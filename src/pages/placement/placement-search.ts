import * as v from 'valibot';
import { sortings, type Grouping, type Sorting } from '#domain/cluster/placement/arrange.ts';
import { columnOrders } from '#domain/cluster/placement/columns.ts';
import { heats } from '#domain/cluster/placement/heat.ts';
import { spreadKinds } from '#domain/cluster/placement/zones.ts';
import { searchChoice, searchText } from '#state/use-page-search.ts';
import { sortOf } from '#ui/data-table/column.ts';
import { zooms, type Zoom } from '#widgets/placement/matrix-lines.ts';

export const views = ['matrix', 'table', 'balance', 'zones'] as const;
/** `none` stands for the empty grouping, because empty values are omitted from the URL. */
export const groupChoices = ['account', 'none', 'cluster', 'tag', 'leader', 'size', 'health', 'replicas'] as const;
const long = v.fallback(v.pipe(v.string(), v.maxLength(8_000)), '');

/**
 * `servers`: the selected servers, in the failure impact page's format. `at`: the selected cell. `consumers`: the
 * stream whose consumers are expanded.
 */
export const search = v.object({
  view: searchChoice(views),
  filter: searchText(''),
  group: searchChoice(groupChoices),
  sort: searchText('name'),
  heat: searchChoice(heats),
  order: searchChoice(columnOrders),
  zoom: searchChoice(zooms),
  servers: long,
  at: long,
  consumers: long,
  measure: searchChoice(['leaders', 'copies', 'haAssets', 'bytes', 'reserved']),
  by: searchText(''),
  show: searchChoice(['', ...spreadKinds]),
});

export type PlacementSearch = v.InferOutput<typeof search>;
export type SetSearch = (change: Partial<PlacementSearch>) => void;

export function groupingOf(choice: PlacementSearch['group']): Grouping {
  return choice === 'none' ? '' : choice;
}

/** `-size` sorts largest first. Unknown values sort by name. */
export function sortingOf(text: string): { readonly sort: Sorting; readonly descending: boolean } {
  const asked = sortOf(text);
  const sort = sortings.find((known) => known === asked?.column);
  return sort === undefined
    ? { sort: 'name', descending: false }
    : { sort, descending: asked?.direction === 'descending' };
}

/** Falls back to the largest rows for an unknown value. */
export function zoomOf(text: string): Zoom {
  return zooms.find((zoom) => zoom === text) ?? zooms[0];
}
