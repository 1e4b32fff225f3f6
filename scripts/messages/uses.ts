/**
 * Every key used in the code must exist and be given its values, and every key must be used. Keys are literals
 * (`t('overview:title')`) or templates with a literal prefix (`t(`model:health.${health}`)`), which count as using
 * every key with that prefix.
 */
import * as ts from 'typescript/ast';
import { placeholdersOf, withoutContext, type Messages } from './catalogues.ts';
import { descendants, locationOf } from './sources.ts';

export function wrongUses(english: Messages, sources: readonly ts.SourceFile[]) {
  const placeholders = placeholdersOf(english);
  const keys = [...placeholders.keys()].filter((key) => key === withoutContext(key));
  const orphans = [...placeholders.keys()].filter((key) => !placeholders.has(withoutContext(key)));
  const namespaces = new Set(keys.map((key) => key.split(':')[0]));
  const unused = new Set(keys);
  const problems = [];
  for (const node of sources.flatMap((source) => descendants(source))) {
    const isPrefix = ts.isTemplateExpression(node);
    const text = isPrefix ? node.head.text : ts.isStringLiteralLikeNode(node) ? node.text : '';
    if (!(isPrefix ? /^[a-z-]+:/ : /^[a-z-]+:[a-zA-Z]/).test(text) || !namespaces.has(text.split(':')[0])) continue;
    const used = keys.filter((key) => (isPrefix ? key.startsWith(text) : key === text));
    if (used.length === 0) problems.push(`${locationOf(node)}: no message ${text}${isPrefix ? '…' : ''}`);
    for (const key of used) unused.delete(key);
    const given = isPrefix ? null : valuesGivenWith(node);
    for (const name of new Set([text, `${text}_service`].flatMap((key) => [...(placeholders.get(key) ?? [])]))) {
      if (given?.includes(name) === false) problems.push(`${locationOf(node)}: no value for {{${name}}} of ${text}`);
    }
  }
  return [
    ...problems,
    ...[...unused].map((key) => `unused message ${key}`),
    ...orphans.map((key) => `${key} replaces no message`),
  ];
}

/** @returns the names in `t(key, { ... })`; `null` where they cannot be read from the call */
function valuesGivenWith(key: ts.Node): string[] | null {
  const call = key.parent;
  if (!ts.isCallExpression(call) || call.expression.getText() !== 't') return null;
  const values = call.arguments[1];
  if (values === undefined) return [];
  if (!ts.isObjectLiteralExpression(values) || values.properties.some(ts.isSpreadAssignment)) return null;
  return values.properties.flatMap((property) => (ts.isSpreadAssignment(property) ? [] : property.name.getText()));
}
