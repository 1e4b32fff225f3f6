import type { Siblings } from '#lib/names/siblings.ts';
import { onHolderChange } from '#lib/storage.ts';
import { shortName } from '#text/name-label.ts';

/** Measuring text is slower than drawing it, so up to this many results are cached per font. */
const maxCachedTexts = 4_000;

interface FontCache {
  readonly widths: Map<string, number>;
  /** Keyed by available width and text. */
  readonly cuts: Map<string, string>;
}

const emptyCache = (): FontCache => ({ widths: new Map(), cuts: new Map() });

const fonts = new Map<string, FontCache>();
onHolderChange(clearTextWidthCache);

/** Draws text on a canvas. Sets the font only when it changes, because browsers parse it each time. */
export class CanvasTextWriter {
  readonly context: CanvasRenderingContext2D;
  #font = '';
  #known = emptyCache();

  constructor(context: CanvasRenderingContext2D) {
    this.context = context;
  }

  use(font: string): void {
    if (font === this.#font) return;
    this.#font = font;
    this.context.font = font;
    const known = fonts.get(font) ?? emptyCache();
    fonts.set(font, known);
    this.#known = known;
  }

  /** In px. */
  width(text: string): number {
    const { widths } = this.#known;
    const known = widths.get(text);
    if (known !== undefined) return known;
    if (widths.size > maxCachedTexts) widths.clear();
    const { width } = this.context.measureText(text);
    widths.set(text, width);
    return width;
  }

  /** Shortens a name as `Name` does. */
  name(name: string, siblings: Siblings, room: number): string {
    // Adding up cached characters is much faster than measuring each attempt, and only leaves out the kerning.
    const fits = (text: string) => Array.from(text).reduce((sum, one) => sum + this.width(one), 0) <= room;
    return shortName(name, siblings, fits, `${room} ${this.width(name)}`);
  }

  /** Truncates other text with an ellipsis; returns an empty string if not even that fits. */
  cut(text: string, room: number): string {
    if (this.width(text) <= room) return text;
    const { cuts } = this.#known;
    const key = `${Math.round(room)}\n${text}`;
    const known = cuts.get(key);
    if (known !== undefined) return known;
    let low = 0;
    let high = text.length;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.context.measureText(`${text.slice(0, middle)}…`).width <= room) low = middle;
      else high = middle - 1;
    }
    const short = low === 0 ? '' : `${text.slice(0, low)}…`;
    if (cuts.size > maxCachedTexts) cuts.clear();
    cuts.set(key, short);
    return short;
  }
}

/** Fonts that load late change all widths. */
export function clearTextWidthCache(): void {
  fonts.clear();
}
