import { ArrowDown, ArrowUp, Download, ZoomIn, ZoomOut } from 'lucide-react';
import { memo, useMemo } from 'react';
import { sortings, type Sorting } from '#domain/cluster/placement/arrange.ts';
import { columnOrders } from '#domain/cluster/placement/columns.ts';
import { heats } from '#domain/cluster/placement/heat.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { sortText } from '#ui/data-table/column.ts';
import { useTranslation } from '#ui/translate.ts';
import { zoomAfterKey } from '#widgets/placement/matrix-keys.ts';
import type { Zoom } from '#widgets/placement/matrix-lines.ts';
import { groupChoices, sortingOf, type PlacementSearch, type SetSearch } from './placement-search.ts';
import { ToolbarSelect } from './toolbar-select.tsx';

interface PlacementToolbarProps {
  readonly values: PlacementSearch;
  readonly set: SetSearch;
  readonly zoom: Zoom;
  readonly onZoom: (zoom: Zoom) => void;
  readonly onPng: () => void;
  readonly onCsv: () => void;
}

/** Controls the matrix's arrangement and colours. On a phone it is a single scrolling row. */
export function PlacementToolbar({ values, set, zoom, onZoom, onPng, onCsv }: PlacementToolbarProps) {
  const { t } = useTranslation();
  return (
    // Positioned, so that the hidden labels scroll with the row instead of widening the page.
    <div className="relative flex shrink-0 items-center gap-x-4 gap-y-2 overflow-x-auto p-0.5 @3xl:flex-wrap">
      <Choices values={values} set={set} />
      <Zooms zoom={zoom} onZoom={onZoom} />
      <div role="group" aria-label={t('placement:export')} className="flex shrink-0 gap-1 @3xl:ml-auto">
        <Download size={14} aria-hidden className="self-center text-text-3" />
        <Button size="small" onClick={onPng}>
          {t('placement:png')}
        </Button>
        <Button size="small" onClick={onCsv}>
          {t('placement:csv')}
        </Button>
      </div>
    </div>
  );
}

/** The controls that do not depend on the zoom. */
const Choices = memo(function Choices({ values, set }: Pick<PlacementToolbarProps, 'values' | 'set'>) {
  const { t } = useTranslation();
  const { sort, descending } = sortingOf(values.sort);
  const options = useMemo(
    () => ({
      group: groupChoices.map((value) => ({ value, label: t(`placement:groups.${value}`) })),
      sort: sortings.map((value) => ({ value, label: t(`placement:sorts.${value}`) })),
      heat: heats.map((value) => ({ value, label: t(`placement:heats.${value}`) })),
      order: columnOrders.map((value) => ({ value, label: t(`placement:orders.${value}`) })),
    }),
    [t],
  );
  const sorted = (column: Sorting, down: boolean) =>
    set({ sort: sortText({ column, direction: down ? 'descending' : 'ascending' }) });
  return (
    <>
      <ToolbarSelect
        label={t('placement:groupBy')}
        value={values.group}
        options={options.group}
        onValue={(group) => set({ group })}
      />
      <div className="flex shrink-0 items-center gap-1">
        <ToolbarSelect
          label={t('placement:sortBy')}
          value={sort}
          options={options.sort}
          onValue={(column) => sorted(column, largestFirst.includes(column))}
        />
        <IconButton label={t('placement:descending')} onClick={() => sorted(sort, !descending)}>
          {descending ? <ArrowDown size={14} aria-hidden /> : <ArrowUp size={14} aria-hidden />}
        </IconButton>
      </div>
      <ToolbarSelect
        label={t('placement:heat')}
        value={values.heat}
        options={options.heat}
        onValue={(heat) => set({ heat })}
      />
      <ToolbarSelect
        label={t('placement:order')}
        value={values.order}
        options={options.order}
        onValue={(order) => set({ order })}
      />
    </>
  );
});

/** These sort descending by default. `health` and `behind` run from good to bad. */
const largestFirst: readonly Sorting[] = ['size', 'messages', 'health', 'behind'];

function Zooms({ zoom, onZoom }: { readonly zoom: Zoom; readonly onZoom: (zoom: Zoom) => void }) {
  const { t } = useTranslation();
  const [larger, smaller] = [zoomAfterKey('+', zoom), zoomAfterKey('-', zoom)];
  return (
    <div role="group" aria-label={t('placement:zoom')} className="flex shrink-0">
      <IconButton
        label={t('placement:zoomOut')}
        disabled={smaller === null}
        onClick={() => smaller !== null && onZoom(smaller)}
      >
        <ZoomOut size={15} aria-hidden />
      </IconButton>
      <IconButton
        label={t('placement:zoomIn')}
        disabled={larger === null}
        onClick={() => larger !== null && onZoom(larger)}
      >
        <ZoomIn size={15} aria-hidden />
      </IconButton>
    </div>
  );
}
