import { globSync } from 'node:fs';
import { parse } from 'node:path';
import { root } from '#scripts/setup/run.ts';

/** Texts by `namespace:path.to.message`. */
export type Messages = ReadonlyMap<string, string>;

interface Group {
  readonly [key: string]: string | Group;
}

/** Reads the catalogues, by language: one folder for each language, and one file for each namespace. */
export async function readCatalogues(): Promise<ReadonlyMap<string, Messages>> {
  const catalogues = new Map<string, Map<string, string>>();
  for (const file of globSync('*/*.ts', { cwd: `${root}/src/text/catalogues` })) {
    const { dir: language, name: namespace } = parse(file);
    const module = (await import(`#text/catalogues/${language}/${namespace}.ts`)) as { default: Group };
    const messages = catalogues.getOrInsert(language, new Map());
    for (const [key, text] of messagesIn(module.default, `${namespace}:`)) messages.set(key, text);
  }
  return catalogues;
}

function messagesIn(group: Group, prefix: string): [string, string][] {
  return Object.entries(group).flatMap(([key, value]) =>
    typeof value === 'string' ? [[prefix + key, value]] : messagesIn(value, `${prefix}${key}.`),
  );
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
  const byStem = new Map<string, Set<string>>();
  for (const [key, text] of messages) {
    const names = [...text.matchAll(/\{\{(.*?)\}\}/g)].map(([, name = '']) => name);
    byStem.set(stemOf(key), new Set([...(byStem.get(stemOf(key)) ?? []), ...names]));
  }
  return byStem;
}
