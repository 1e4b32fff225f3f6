/** The product's source files as syntax trees. */
import { readFileSync, readdirSync } from 'node:fs';
import ts from 'typescript';

export function parse(name: string, text: string) {
  return ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);
}

/** The TypeScript files in `src`. Default: the product's code, without tests and catalogues. */
export function readSources(root: string, paths: RegExp = /^src\/(?!testing\/|text\/catalogues\/[^/]+\/|.*\.test\.)/) {
  return readdirSync(`${root}/src`, { recursive: true, encoding: 'utf8' })
    .map((file) => `src/${file.replaceAll('\\', '/')}`)
    .filter((file) => /\.tsx?$/.test(file) && paths.test(file))
    .map((file) => parse(file, readFileSync(`${root}/${file}`, 'utf8')));
}

/** A node and all its descendants. */
export function descendants(node: ts.Node, found: ts.Node[] = []) {
  found.push(node);
  ts.forEachChild(node, (child) => void descendants(child, found));
  return found;
}

/** `file:line` */
export function locationOf(node: ts.Node) {
  const source = node.getSourceFile();
  return `${source.fileName}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}
