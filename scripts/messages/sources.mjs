// @ts-check
/** The product's source files as syntax trees. */
import { readFileSync, readdirSync } from 'node:fs';
import ts from 'typescript';

/**
 * @param {string} name
 * @param {string} text
 */
export function parse(name, text) {
  return ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);
}

/**
 * The TypeScript files in `src`. Default: the product's code, without tests and catalogues.
 * @param {string} root
 * @param {RegExp} paths
 */
export function readSources(root, paths = /^src\/(?!testing\/|text\/catalogues\/[^/]+\/|.*\.test\.)/) {
  return readdirSync(`${root}/src`, { recursive: true, encoding: 'utf8' })
    .map((file) => `src/${file.replaceAll('\\', '/')}`)
    .filter((file) => /\.tsx?$/.test(file) && paths.test(file))
    .map((file) => parse(file, readFileSync(`${root}/${file}`, 'utf8')));
}

/**
 * A node and all its descendants.
 * @param {ts.Node} node
 * @param {ts.Node[]} found
 */
export function descendants(node, found = []) {
  found.push(node);
  ts.forEachChild(node, (child) => void descendants(child, found));
  return found;
}

/**
 * `file:line`
 * @param {ts.Node} node
 */
export function locationOf(node) {
  const source = node.getSourceFile();
  return `${source.fileName}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}
