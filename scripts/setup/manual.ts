import { readFileSync } from 'node:fs';
import { extname } from 'node:path';
import MiniSearch from 'minisearch';
import type { Plugin } from 'vite';
import manifest from '../../package.json' with { type: 'json' };
import { documentPolicy } from '#service/http/headers.ts';
import { contentTypeOf } from '#service/http/static-files.ts';
import { manualIndex, type ManualEntry } from '#text/manual.ts';
import { hrefFrom, renderPage, type ManualPage } from './manual-page.ts';
import { builtPath, manualParts, manualSources } from './manual-sources.ts';
import { root } from './run.ts';

export const manualStyles = 'src/ui/styles/manual.css';

/** Adds the manual to a build, as plain pages that need no network and no script of their own. */
export const manualPlugin: Plugin = {
  name: 'manual',
  generateBundle: {
    // The styles have their name by then.
    order: 'post',
    handler(_, bundle) {
      const styles = Object.keys(bundle).find((name) => /^assets\/manual-[\w-]+\.css$/.test(name));
      if (styles === undefined) throw new Error('the styles of the manual were not built');
      for (const [path, source] of manualFiles(styles))
        this.emitFile({ type: 'asset', fileName: `manual/${path}`, source });
    },
  },
  configureServer({ middlewares }) {
    middlewares.use('/manual', ({ url = '' }, response, next) => {
      const file = manualFiles(manualStyles).get(url.slice(1));
      if (file === undefined) next();
      else response.setHeader('Content-Type', contentTypeOf(url)).end(file);
    });
  },
};

/** @param styles the style sheet, relative to the console */
export function manualFiles(styles: string): Map<string, string | Uint8Array> {
  const sources = new Set(manualSources());
  const isPage = (source: string) => extname(source) === '.md';
  const pages = [...sources].filter(isPage).map((source) => renderPage(source, sources));
  const index = new MiniSearch<ManualEntry>(manualIndex.options);
  // The tables of contents and the changelog would only stand in front of the sections that they mention.
  index.addAll(pages.filter(({ path }) => !/(index|changelog)\.html$/.test(path)).flatMap(({ entries }) => entries));
  return new Map<string, string | Uint8Array>([
    ...pages.map((page) => [page.path, documentOf(page, pages, styles)] as const),
    ...[...sources]
      // Whatever else lies in those folders, such as credentials that an example has made, is not for everybody.
      .filter((source) => !isPage(source) && pages.some(({ links }) => links.includes(builtPath(source))))
      .map((source) => [builtPath(source), readFileSync(`${root}/${source}`)] as const),
    [manualIndex.file, JSON.stringify(index)],
  ]);
}

function documentOf(page: ManualPage, pages: readonly ManualPage[], styles: string): string {
  const href = (file: string) => hrefFrom(page.path, file);
  return `<!doctype html>
<html lang="en" data-theme="dark">
<head>
<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="${documentPolicy}" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="referrer" content="no-referrer" />
<meta name="robots" content="noindex" />
<title>${page.entries[0]?.heading ?? ''} · Conclave manual</title>
<link rel="icon" type="image/svg+xml" href="${href('../favicon-unknown.svg')}" />
<link rel="stylesheet" href="${href(`../${styles}`)}" />
<script src="${href('../theme-init.js')}"></script>
</head>
<body>
<header><a href="${href('index.html')}">Conclave manual</a> <span>Version ${manifest.version}</span></header>
<main>
${page.body}</main>
<nav aria-label="Contents">${contentsOf(page, pages)}</nav>
</body>
</html>
`;
}

/** Every part, and the pages of the current one in the order of its own table of contents. */
function contentsOf({ path: here }: ManualPage, pages: readonly ManualPage[]): string {
  const list = (paths: readonly string[], below: (page: ManualPage) => string = () => ''): string => {
    const items = paths
      .flatMap((path) => pages.filter((page) => page.path === path))
      .map((page) => {
        const current = page.path === here ? ' aria-current="page"' : '';
        return `<li><a href="${hrefFrom(here, page.path)}"${current}>${page.title}</a>${below(page)}</li>`;
      });
    return items.length === 0 ? '' : `<ul>${items.join('')}</ul>`;
  };
  const part = `${here.split('/')[0] ?? ''}/`;
  return list([...manualParts.map((name) => `${name}/index.html`), 'changelog.html'], ({ path, links }) =>
    path.startsWith(part) ? list([...new Set(links)].filter((link) => link.startsWith(part))) : '',
  );
}
