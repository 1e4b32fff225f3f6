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
 * Everything in `src` except tests and the catalogues themselves.
 * @param {string} root
 */
export function readSources(root) {
  return readdirSync(`${root}/src`, { recursive: true, encoding: 'utf8' })
    .map((file) => `src/${file.replaceAll('\\', '/')}`)
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !/^src\/(testing|app\/i18n\/[^/]+)\//.test(file))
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
