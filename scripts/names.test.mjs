// @ts-check
/** Rules for names that no linter has: they need the whole source at once. */
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { descendants, locationOf, parse, readSources } from './messages/sources.mjs';
import { root } from './setup/run.mjs';

const sources = readSources(root, /^src\//);

/**
 * Auto-import picks the wrong one of two types with the same name.
 * @param {readonly ts.SourceFile[]} files
 */
function doubledTypes(files) {
  /** @type {Map<string, string[]>} */
  const places = new Map();
  for (const node of files.flatMap((file) => [...file.statements])) {
    if (!ts.isInterfaceDeclaration(node) && !ts.isTypeAliasDeclaration(node) && !ts.isClassDeclaration(node)) continue;
    if (node.name === undefined || !(ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Export)) continue;
    places.set(node.name.text, [...(places.get(node.name.text) ?? []), locationOf(node)]);
  }
  return [...places].filter(([, found]) => found.length > 1).map(([name, found]) => `${name}: ${found.join(', ')}`);
}

/**
 * A limit is called `maxSomething`, so that it says what it limits.
 * @param {readonly ts.SourceFile[]} files
 */
function vagueLimits(files) {
  return files
    .filter(({ text }) => /\b(most|many)/.test(text))
    .flatMap((file) => descendants(file))
    .filter((node) => ts.isVariableDeclaration(node) || ts.isParameter(node))
    .filter((node) => /^(most|many)([A-Z]|$)/.test(node.name.getText()))
    .map((node) => `${node.name.getText()}: ${locationOf(node)}`);
}

describe('names in src', () => {
  it('has no exported type name twice', () => {
    expect(doubledTypes(sources)).toEqual([]);
  });

  it('has no constant called most or many', () => {
    expect(vagueLimits(sources)).toEqual([]);
  });

  it('reports both when they occur', () => {
    const files = [
      parse('a.ts', 'export interface Step {}\ntype Row = 1;\nconst most = 5;'),
      parse('b.ts', 'export type Step = 1;\nexport type Row = 2;'),
    ];
    expect(doubledTypes(files)).toEqual(['Step: a.ts:1, b.ts:1']);
    expect(vagueLimits(files)).toEqual(['most: a.ts:3']);
  });
});
