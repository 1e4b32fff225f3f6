/** The position of a JSON syntax error. Line and column start at 1, as in editors. */
export interface JsonFault {
  readonly line: number;
  readonly column: number;
  /** The unexpected character; empty if the text ends too early. */
  readonly found: string;
}

/**
 * Finds the first syntax error (RFC 8259); `null` for valid JSON. Browsers each word the position differently, and some
 * omit it.
 */
export function jsonFault(text: string): JsonFault | null {
  const scanner = new Scanner(text);
  const at = scanner.document();
  if (at === null) return null;
  const before = text.slice(0, at);
  const lines = before.split(/\r\n?|\n/);
  const [found = ''] = Array.from(text.slice(at, at + 2));
  return { line: lines.length, column: (lines.at(-1) ?? '').length + 1, found };
}

/** Each method returns the error position, or `null` after advancing `#at` past what it read. */
class Scanner {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  document(): number | null {
    const failed = this.#values();
    if (failed !== null) return failed;
    this.#blank();
    return this.#at === this.#text.length ? null : this.#at;
  }

  /** Iterative, so that deeply nested input cannot overflow the stack. */
  #values(): number | null {
    const open: ('{' | '[')[] = [];
    for (;;) {
      this.#blank();
      const next = this.#text[this.#at];
      if (next === '{' || next === '[') {
        this.#at += 1;
        this.#blank();
        if (this.#text[this.#at] !== (next === '{' ? '}' : ']')) {
          open.push(next);
          const failed = next === '{' ? this.#key() : null;
          if (failed !== null) return failed;
          continue;
        }
        this.#at += 1;
      } else if (!this.#take(literal)) return this.#at + this.#readable();
      const after = this.#close(open);
      if (after !== 'more') return after;
    }
  }

  /**
   * Closes the containers that end after a value. Returns `null` when done, `more` if a value follows, or the error
   * position.
   */
  #close(open: ('{' | '[')[]): number | null | 'more' {
    for (;;) {
      const kind = open.at(-1);
      if (kind === undefined) return null;
      this.#blank();
      const next = this.#text[this.#at];
      if (next === ',') {
        this.#at += 1;
        return (kind === '{' ? this.#key() : null) ?? 'more';
      }
      if (next !== (kind === '{' ? '}' : ']')) return this.#at;
      this.#at += 1;
      open.pop();
    }
  }

  #key(): number | null {
    this.#blank();
    if (!this.#take(string)) return this.#at + (this.#text[this.#at] === '"' ? this.#readable() : 0);
    this.#blank();
    if (this.#text[this.#at] !== ':') return this.#at;
    this.#at += 1;
    return null;
  }

  #blank(): void {
    this.#take(whitespace);
  }

  #take(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    if (!pattern.test(this.#text)) return false;
    this.#at = pattern.lastIndex;
    return true;
  }

  /** The valid length of a malformed literal, so that an unterminated string is reported where it breaks off. */
  #readable(): number {
    beginning.lastIndex = this.#at;
    return beginning.exec(this.#text)?.[0].length ?? 0;
  }
}

const whitespace = /[ \t\n\r]*/uy;
const string = /"(?:[^"\\\p{Cc}]|[\u007f-\u009f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/uy;
const literal =
  /"(?:[^"\\\p{Cc}]|[\u007f-\u009f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/uy;
const beginning = /"(?:[^"\\\p{Cc}]|[\u007f-\u009f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*|-/uy;
