import { listFiles } from './checkout.ts';

/** The parts of the manual, in the order of its contents. Each is a folder of `docs`. */
export const manualParts = ['start', 'use', 'operate', 'embed', 'reference'];

/** Its pages, and the pictures and examples that they link to, relative to the checkout. */
export const manualSources = () =>
  [
    'README.md',
    'CHANGELOG.md',
    'SECURITY.md',
    ...[...manualParts, 'screenshots'].map((name) => `docs/${name}`),
  ].flatMap(listFiles);

/** Where a source is in the manual's folder. An example is marked as text, so that any web server shows it. */
export function builtPath(source: string): string {
  const path = source.replace(/^docs\//, '');
  if (path.endsWith('.md'))
    return path
      .replace(/README|[A-Z]+/, (name) => (name === 'README' ? 'index' : name.toLowerCase()))
      .replace(/md$/, 'html');
  return /\.(png|svg)$/.test(path) ? path : `${path}.txt`;
}
