import { noSiblings } from '#lib/names/siblings.ts';
import { widthInCharacters } from '#widgets/text-width.ts';
import { leftFor, longestOf } from './matrix-geometry.ts';
import { layOutLines, zooms, type LineLayout } from './matrix-lines.ts';
import { paintPixels, type MatrixViewport, type Scene } from './matrix-pixels.ts';
import { drawText, type MatrixLabels } from './matrix-text.ts';

/**
 * Keeps a canvas in sync with its view, drawing at most once per frame. The pixel buffer is reallocated only when the
 * canvas is resized.
 */
export class MatrixDrawing {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: CanvasRenderingContext2D | null;
  #image: ImageData | null = null;
  #data = new Uint32Array(0);
  #frame = 0;
  #scene: Scene | null = null;
  #words: MatrixLabels | null = null;
  #view: MatrixViewport | null = null;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
    this.#context = canvas.getContext('2d', { alpha: false });
  }

  show(scene: Scene, texts: MatrixLabels): void {
    this.#scene = scene;
    this.#words = texts;
    this.#ask();
  }

  look(view: MatrixViewport): void {
    // A zoom step also fires a scroll event with the same view.
    if (this.#view !== null && sameView(this.#view, view)) return;
    this.#view = view;
    this.#ask();
  }

  stop(): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  #draw(): void {
    this.stop();
    const [context, scene, texts, view] = [this.#context, this.#scene, this.#words, this.#view];
    if (context === null || scene === null || texts === null || view === null) return;
    const isFirst = this.#image === null;
    drawCells(context, this.#buffer(context, scene, view), scene, view);
    // The first frame also paints the page around it, which leaves no time to shorten a screenful of names.
    if (isFirst) this.#ask();
    else drawText(context, scene, view, texts);
  }

  #ask(): void {
    if (this.#frame === 0) this.#frame = requestAnimationFrame(() => this.#draw());
  }

  #buffer(context: CanvasRenderingContext2D, { geometry }: Scene, view: MatrixViewport): Buffer {
    const width = Math.max(1, Math.round(geometry.width * view.scale));
    const height = Math.max(1, Math.round(view.height * view.scale));
    if (this.#image?.width !== width || this.#image.height !== height) {
      this.#canvas.width = width;
      this.#canvas.height = height;
      this.#image = context.createImageData(width, height);
      this.#data = new Uint32Array(this.#image.data.buffer);
    }
    return { image: this.#image, data: this.#data };
  }
}

const viewKeys = ['scrollTop', 'scrollLeft', 'height', 'scale', 'line', 'column', 'hoverLine', 'chosen'] as const;

function sameView(a: MatrixViewport, b: MatrixViewport): boolean {
  return viewKeys.every((key) => a[key] === b[key]);
}

interface Buffer {
  readonly image: ImageData;
  readonly data: Uint32Array;
}

/** Leaves the context scaled for the text. */
function drawCells(
  context: CanvasRenderingContext2D,
  { image, data }: Buffer,
  scene: Scene,
  view: MatrixViewport,
): void {
  paintPixels({ data, width: image.width, height: image.height }, scene, view);
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.putImageData(image, 0, 0);
  context.setTransform(view.scale, 0, 0, view.scale, 0, 0);
}

/** The maximum canvas height in browsers, in canvas pixels. */
const maxCanvasHeight = 16_000;

/**
 * Renders the whole matrix as one PNG, regardless of its height on screen. Rows shrink if they would not fit. `heads`
 * are the column names. Returns `null` if the browser cannot draw.
 */
export async function renderMatrixPng(
  scene: Scene,
  texts: MatrixLabels,
  heads: readonly string[],
  scale: number,
): Promise<Blob | null> {
  const { palette } = scene;
  // A file has no tooltips, so it has room for every name in full.
  const longest = Math.max(0, ...heads.map(widthInCharacters));
  const geometry = {
    ...scene.geometry,
    left: Math.max(
      scene.geometry.left,
      leftFor(longestOf(texts.siblings) + longestOf({ account: texts.accounts ?? noSiblings })),
    ),
  };
  const upright = 7 * longest > geometry.columnWidth;
  const head = upright ? 20 + 7 * longest : geometry.headHeight;
  const room = Math.floor(maxCanvasHeight / scale) - head;
  const layout = wholeLayout(scene.layout, room);
  const cellsWidth = geometry.columnWidth * geometry.columns;
  const width = geometry.left + cellsWidth + geometry.right;
  const height = Math.min(Math.ceil(layout.tops.at(-1) ?? 0), room);
  const drawn = { ...scene, layout, geometry: { ...geometry, cellsWidth, scrollWidth: 0, width } };

  const canvas = document.createElement('canvas');
  canvas.width = Math.round(width * scale);
  canvas.height = Math.round((height + head) * scale);
  const context = canvas.getContext('2d', { alpha: false });
  if (context === null || height <= 0) return null;
  const image = context.createImageData(canvas.width, Math.max(1, Math.round(height * scale)));
  const data = new Uint32Array(image.data.buffer);
  const nothing = { line: -1, column: -1, hoverLine: -1, chosen: new Set<number>() };
  const view = { scrollTop: 0, scrollLeft: 0, height, scale, ...nothing };
  paintPixels({ data, width: image.width, height: image.height }, drawn, view);
  context.fillStyle = palette.panel.css;
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.putImageData(image, 0, Math.round(head * scale));
  context.setTransform(scale, 0, 0, scale, 0, head * scale);
  drawText(context, drawn, view, texts);

  context.fillStyle = palette['text-2'].css;
  context.font = '400 12px "IBM Plex Sans Variable", system-ui, sans-serif';
  context.textAlign = 'left';
  heads.forEach((name, column) => {
    const x = geometry.left + column * geometry.columnWidth;
    context.setTransform(scale, 0, 0, scale, x * scale, head * scale);
    if (upright) {
      context.translate(geometry.columnWidth / 2, -6);
      context.rotate(-Math.PI / 2);
      context.fillText(name, 0, 0, head - 12);
    } else context.fillText(name, 4, -head / 2, geometry.columnWidth - 6);
  });
  return new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
}

/** Returns the on-screen layout or, if that is too tall, the one with the tallest rows that fit. */
function wholeLayout(layout: LineLayout, room: number): LineLayout {
  if ((layout.tops.at(-1) ?? 0) <= room) return layout;
  const smaller = zooms.map((zoom) => layOutLines(layout.lines, layout.heads, zoom, room));
  return smaller.find(({ tops }) => (tops.at(-1) ?? 0) <= room) ?? layout;
}
