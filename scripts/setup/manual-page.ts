import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import Slugger from 'github-slugger';
import { Marked, Renderer, type Token } from 'marked';
import type { ManualEntry } from '#text/manual.ts';
import { builtPath } from './manual-sources.ts';
import { root } from './run.ts';

/** The library's own way to render each token. */
const plain = new Renderer();

export interface ManualPage {
  readonly path: string;
  /** As HTML. */
  readonly title: string;
  readonly body: string;
  /** The paths that it links to, in order. */
  readonly links: readonly string[];
  readonly entries: readonly ManualEntry[];
}

/** The address of one file of the manual, as seen from another. */
export const hrefFrom = (page: string, file: string) =>
  posix.relative(`/manual/${posix.dirname(page)}`, posix.join('/manual', file));

/** Renders a page with the anchors that GitHub gives it. A link to what only a clone has becomes its path there. */
export function renderPage(source: string, shipped: ReadonlySet<string>): ManualPage {
  const path = builtPath(source);
  const slugger = new Slugger();
  const links: string[] = [];
  const codes = new Set<string>();
  const sections: { id: string; heading: string; html: string; text: string }[] = [];
  const targetOf = (href: string) => posix.join(posix.dirname(source), href).split('#');
  const resolve = (href: string) => {
    if (/^(https:|#)/.test(href)) return href;
    const [file = '', anchor] = targetOf(href);
    if (!shipped.has(file)) return null;
    links.push(builtPath(file));
    return hrefFrom(path, builtPath(file)) + (anchor === undefined ? '' : `#${anchor}`);
  };
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth }) {
        const [html, heading] = [this.parser.parseInline(tokens), textOf(tokens, '')];
        const anchor = slugger.slug(heading);
        sections.push({ id: depth === 1 ? path : `${path}#${anchor}`, heading, html, text: '' });
        return `<h${depth} id="${anchor}"><a href="#${anchor}">${html}</a></h${depth}>\n`;
      },
      link(token) {
        const href = resolve(token.href);
        if (href !== null) return plain.link.call(this, { ...token, href });
        return `${this.parser.parseInline(token.tokens)} (<code>${targetOf(token.href)[0] ?? ''}</code> in a clone)`;
      },
      image(token) {
        return plain.image.call(this, { ...token, href: resolve(token.href) ?? '' });
      },
      // Both may scroll, which the keyboard must be able to do too.
      code(token) {
        return plain.code.call(this, token).replace('<pre', '<pre tabindex="0"');
      },
      table(token) {
        return `<div class="table" tabindex="0">${plain.table.call(this, token)}</div>\n`;
      },
      // A row that begins with a code, as those of findings do, can be linked to by it.
      tablerow({ text }) {
        const code = /^<td><code>(\w+)<\/code><\/td>/.exec(text)?.[1];
        const isNew = code !== undefined && !codes.has(code);
        if (isNew) codes.add(code);
        return `<tr>\n${isNew ? text.replace('<code>', `<code id="${code}">`) : text}</tr>\n`;
      },
    },
  });
  const blocks = marked.lexer(readFileSync(`${root}/${source}`, 'utf8')).map((token) => {
    const html = marked.parser([token]);
    const section = sections.at(-1);
    if (section !== undefined && token.type !== 'heading') section.text += ` ${textOf([token], ' ')}`;
    return html;
  });
  const [first] = sections;
  if (first === undefined) throw new Error(`${source} has no heading`);
  const entries = sections.map(({ id, heading, text }) => ({ id, heading, page: first.heading, text }));
  return { path, title: first.html, body: blocks.join(''), links, entries };
}

function textOf(tokens: Token[], separator: string): string {
  const texts: string[] = [];
  void new Marked().walkTokens(tokens, (token) => {
    const isLeaf = ['text', 'codespan', 'code'].includes(token.type) && !('tokens' in token && token.tokens);
    if (isLeaf && 'text' in token) texts.push(String(token.text));
  });
  return texts.join(separator);
}
