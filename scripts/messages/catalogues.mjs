// @ts-check
/** Reads the catalogues: one folder per language, one file per namespace. */
import { readFileSync, readdirSync } from 'node:fs';
import ts from 'typescript';
import { parse } from './sources.mjs';

/** @typedef {ReadonlyMap<string, string>} Messages texts by `namespace:path.to.message` */

/**
 * @param {string} folder
 * @returns {ReadonlyMap<string, Messages>} by language
 */
export function readCatalogues(folder) {
  const languages = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return new Map(
    languages.map(({ name }) => [
      name,
      new Map(readdirSync(`${folder}/${name}`).flatMap((file) => readNamespace(`${folder}/${name}`, file))),
    ]),
  );
}

/**
 * @param {string} folder
 * @param {string} file
 */
function readNamespace(folder, file) {
  const source = parse(`${folder}/${file}`, readFileSync(`${folder}/${file}`, 'utf8'));
  const exported = source.statements.find(ts.isExportAssignment)?.expression;
  if (exported === undefined) throw new Error(`${source.fileName}: a catalogue is the default export`);
  return messagesIn(ts.isAsExpression(exported) ? exported.expression : exported, `${file.replace(/\.ts$/, '')}:`);
}

/**
 * @param {ts.Expression} group
 * @param {string} prefix
 * @returns {[string, string][]}
 */
function messagesIn(group, prefix) {
  if (!ts.isObjectLiteralExpression(group)) throw new Error(`${prefix} is neither a text nor a group of messages`);
  return group.properties.flatMap((property) => {
    if (!ts.isPropertyAssignment(property) || ts.isComputedPropertyName(property.name))
      throw new Error(`${prefix} has a property that is not plain`);
    const key = `${prefix}${property.name.text}`;
    const value = property.initializer;
    return ts.isStringLiteralLike(value) ? [[key, value.text]] : messagesIn(value, `${key}.`);
  });
}

/**
 * A key without its plural suffix.
 * @param {string} key
 */
export function stemOf(key) {
  return key.replace(/_(zero|one|two|few|many|other)$/, '');
}

/**
 * A stem as the code writes it. `key_service` replaces `key` in a page that uses the Conclave service.
 * @param {string} stem
 */
export function withoutContext(stem) {
  return stem.replace(/_service$/, '');
}

/**
 * The placeholders of each message, across all its plural forms.
 * @param {Messages} messages
 */
export function placeholdersOf(messages) {
  /** @type {Map<string, Set<string>>} */
  const byStem = new Map();
  for (const [key, text] of messages) {
    const names = [...text.matchAll(/\{\{(.*?)\}\}/g)].map(([, name = '']) => name);
    byStem.set(stemOf(key), new Set([...(byStem.get(stemOf(key)) ?? []), ...names]));
  }
  return byStem;
}
