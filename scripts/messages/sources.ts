import { globSync } from 'node:fs';
import type { Node, SourceFile } from 'typescript/ast';
import type { API } from 'typescript/sync';
import { root } from '#scripts/setup/run.ts';

/** The syntax trees of the product's code, without tests and catalogues. */
export function readSources(compiler: API): SourceFile[] {
  const exclude = ['src/testing', 'src/text/catalogues/*/*', '**/*.test.*'];
  return globSync('src/**/*.{ts,tsx}', { cwd: root, exclude }).map(
    (file) => compiler.createSourceFileFromFile(`${root}/${file}`).sourceFile,
  );
}

/** A node and all its descendants. */
export function descendants(node: Node, found: Node[] = []): Node[] {
  found.push(node);
  node.forEachChild((child) => void descendants(child, found));
  return found;
}

/** `file:line` */
export function locationOf(node: Node): string {
  const source = node.getSourceFile();
  return `${source.fileName}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}
