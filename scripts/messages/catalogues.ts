/** Reads the catalogues: one folder per language, one file per namespace. */
import { readFileSync, readdirSync } from 'node:fs';
import ts from 'typescript';
import { parse } from './sources.ts';

/** Texts by `namespace:path.to.message`. */
export type Messages = ReadonlyMap<string, string>;

/** @returns by language */
export function readCatalogues(folder: string): ReadonlyMap<string, Messages> {
  const languages = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return new Map(
    languages.map(({ name }) => [
      name,
      new Map(readdirSync(`${folder}/${name}`).flatMap((file) => readNamespace(`${folder}/${name}`, file))),
    ]),
  );
}

function readNamespace(folder: string, file: string) {
  const source = parse(`${folder}/${file}`, readFileSync(`${folder}/${file}`, 'utf8'));
  const exported = source.statements.find(ts.isExportAssignment)?.expression;
  if (exported === undefined) throw new Error(`${source.fileName}: a catalogue is the default export`);
  return messagesIn(ts.isAsExpression(exported) ? exported.expression : exported, `${file.replace(/\.ts$/, '')}:`);
}

function messagesIn(group: ts.Expression, prefix: string): [string, string][] {
  if (!ts.isObjectLiteralExpression(group)) throw new Error(`${prefix} is neither a text nor a group of messages`);
  return group.properties.flatMap((property) => {
    if (!ts.isPropertyAssignment(property) || ts.isComputedPropertyName(property.name))
      throw new Error(`${prefix} has a property that is not plain`);
    const key = `${prefix}${property.name.text}`;
    const value = property.initializer;
    return ts.isStringLiteralLike(value) ? [[key, value.text]] : messagesIn(value, `${key}.`);
  });
}

/** A key without its plural suffix. */
export function stemOf(key: string) {
  return key.replace(/_(zero|one|two|few|many|other)$/, '');
}

/** A stem as the code writes it. `key_service` replaces `key` in a page that uses the Conclave service. */
export function withoutContext(stem: string) {
  return stem.replace(/_service$/, '');
}

/** The placeholders of each message, across all its plural forms. */
export function placeholdersOf(messages: Messages) {
  const byStem: Map<string, Set<string>> = new Map();
  for (const [key, text] of messages) {
    const names = [...text.matchAll(/\{\{(.*?)\}\}/g)].map(([, name = '']) => name);
    byStem.set(stemOf(key), new Set([...(byStem.get(stemOf(key)) ?? []), ...names]));
  }
  return byStem;
}
