/**
 * One line of a formatted value, so that any part of a large value can be rendered on its own. Strings are unmodified:
 * the renderer makes hidden characters visible.
 */
export interface BodyLine {
  readonly depth: number;
  /** The property name; `null` in an array, at the top level and on closing lines. */
  readonly name: string | null;
  readonly content: LineContent;
  readonly comma: boolean;
}

export type LineContent =
  | { readonly kind: 'value'; readonly type: 'text' | 'number' | 'word' | 'bytes'; readonly text: string }
  /** `close`: the index of the closing line; `size`: the number of properties or items. */
  | { readonly kind: 'open'; readonly bracket: '{' | '['; readonly close: number; readonly size: number }
  | { readonly kind: 'close'; readonly bracket: '}' | ']' };

/** Larger bodies are not rendered as a tree. */
const maxLines = 200_000;
/** More deeply nested bodies are shown only as text. */
const maxDepth = 200;

/** Thrown when a value has too many lines or levels to render. */
export class TooLarge extends Error {
  override readonly name = 'TooLarge';
}

export class LineWriter {
  readonly #lines: { depth: number; name: string | null; content: LineContent; comma: boolean }[] = [];
  readonly #open: { line: number; size: number }[] = [];

  value(name: string | null, type: Extract<LineContent, { kind: 'value' }>['type'], text: string): void {
    this.#add(name, { kind: 'value', type, text });
  }

  open(name: string | null, bracket: '{' | '['): void {
    if (this.#open.length >= maxDepth) throw new TooLarge();
    this.#add(name, { kind: 'open', bracket, close: -1, size: 0 });
    this.#open.push({ line: this.#lines.length - 1, size: 0 });
  }

  close(): void {
    const opened = this.#open.pop();
    const line = opened === undefined ? undefined : this.#lines[opened.line];
    if (opened === undefined || line?.content.kind !== 'open') return;
    const { bracket } = line.content;
    line.content = { kind: 'open', bracket, close: this.#lines.length, size: opened.size };
    this.#push(null, { kind: 'close', bracket: bracket === '{' ? '}' : ']' });
  }

  lines(): readonly BodyLine[] {
    return this.#lines;
  }

  #add(name: string | null, content: LineContent): void {
    const parent = this.#open.at(-1);
    if (parent !== undefined) {
      parent.size += 1;
      const before = this.#lines.at(-1);
      if (parent.size > 1 && before !== undefined) before.comma = true;
    }
    this.#push(name, content);
  }

  #push(name: string | null, content: LineContent): void {
    if (this.#lines.length >= maxLines) throw new TooLarge();
    this.#lines.push({ depth: this.#open.length, name, content, comma: false });
  }
}

/** A line as JSON would be written with an indent of two. */
export function lineText({ depth, name, content, comma }: BodyLine): string {
  const value =
    content.kind !== 'value' ? content.bracket : content.type === 'text' ? JSON.stringify(content.text) : content.text;
  return `${'  '.repeat(depth)}${name === null ? '' : `${JSON.stringify(name)}: `}${value}${comma ? ',' : ''}`;
}

/** In values with more lines than this, containers below the first two levels start out folded. */
const unfoldedLines = 400;

export function initialFolds(lines: readonly BodyLine[]): ReadonlySet<number> {
  const folds = new Set<number>();
  if (lines.length <= unfoldedLines) return folds;
  for (const [index, { depth, content }] of lines.entries()) {
    if (content.kind === 'open' && depth >= 2 && content.size > 0) folds.add(index);
  }
  return folds;
}

/** The indexes of the lines to render; a folded container shows only its first line. */
export function visibleLines(lines: readonly BodyLine[], folds: ReadonlySet<number>): readonly number[] {
  const visible: number[] = [];
  for (let index = 0; index < lines.length; index += 1) {
    visible.push(index);
    const content = lines[index]?.content;
    if (content?.kind === 'open' && folds.has(index)) index = content.close;
  }
  return visible;
}
