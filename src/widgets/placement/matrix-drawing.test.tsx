// @vitest-environment jsdom
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { arrange } from '#domain/cluster/placement/arrange.ts';
import { noSiblings } from '#lib/names/siblings.ts';
import { modelFixture } from '#testing/model-fixtures.ts';
import { placed } from '#testing/placement.ts';
import { CellCodes } from './matrix-codes.ts';
import { MatrixDrawing } from './matrix-drawing.ts';
import { geometry } from './matrix-geometry.ts';
import { layOutLines, linesOf, type Zoom } from './matrix-lines.ts';
import { inks, type Palette } from './matrix-palette.ts';
import type { MatrixViewport, Scene } from './matrix-pixels.ts';

const palette = Object.fromEntries(
  inks.map((name, index) => [name, { pixel: index + 1, css: name, on: name }]),
) as unknown as Palette;
const { rows, columns } = placed(modelFixture('healthy'));
const lines = linesOf(arrange(rows, { group: '', sort: 'name', descending: false, search: '' }), false, null);
const servers = columns.map(({ name }) => name);
const codes = new CellCodes(lines, servers, 'role', 0, () => null);
const sceneAt = (zoom: Zoom): Scene => ({
  layout: layOutLines(lines, [], zoom, 100),
  codes,
  geometry: geometry(400, columns.length, 2),
  palette,
});
const texts = {
  accounts: null,
  siblings: { stream: noSiblings, consumer: noSiblings },
  cell: () => '',
  group: () => '',
  survival: () => '',
  value: null,
};
const view: MatrixViewport = {
  scrollTop: 0,
  scrollLeft: 0,
  height: 100,
  scale: 1,
  line: -1,
  column: -1,
  hoverLine: -1,
  chosen: new Set(),
};

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A matrix that is on screen. Provides the number of further paints after the next frame. */
function start() {
  const put = vi.fn();
  const context = {
    createImageData: (width: number, height: number) => ({
      width,
      height,
      data: new Uint8ClampedArray(4 * width * height),
    }),
    putImageData: put,
    setTransform: () => undefined,
  };
  const canvas = { width: 0, height: 0, getContext: () => context };
  const drawing = new MatrixDrawing(canvas as unknown as HTMLCanvasElement);
  drawing.show(sceneAt('2'), texts);
  drawing.look(view);
  vi.runAllTimers();
  put.mockClear();
  const drawings = () => {
    vi.advanceTimersToNextFrame();
    return put.mock.calls.length;
  };
  return { drawing, drawings };
}

describe('the matrix canvas', () => {
  it('is painted once per frame, regardless of the number of zoom steps', () => {
    const { drawing, drawings } = start();
    for (const zoom of ['8', '4', '2'] as const) {
      drawing.show(sceneAt(zoom), texts);
      drawing.look({ ...view, scrollTop: Number(zoom) });
    }
    expect(drawings()).toBe(1);
    expect(drawings()).toBe(1);
  });

  it('is not repainted for a scroll to the current position', () => {
    const { drawing, drawings } = start();
    drawing.show(sceneAt('4'), texts);
    drawing.look(view);
    expect(drawings()).toBe(1);
    drawing.look({ ...view });
    expect(drawings()).toBe(1);
    drawing.look({ ...view, scrollTop: 3 });
    expect(drawings()).toBe(2);
  });
});
