import { printable } from '#lib/plain-json.ts';
import { isList, isObject, type Json } from './write.ts';

/** A Terraform (HCL) block with its attributes and nested blocks. */
export interface HclBlock {
  readonly head: readonly string[];
  readonly attributes: readonly (readonly [string, Json])[];
  readonly blocks: readonly HclBlock[];
}

/** The block type is unquoted; its labels are quoted. */
export function hclText({ head, attributes, blocks }: HclBlock, indent = ''): string {
  const [kind = '', ...labels] = head;
  const inner = `${indent}  `;
  const width = Math.max(0, ...attributes.map(([name]) => name.length));
  const lines = [
    ...attributes.map(([name, value]) => `${inner}${name.padEnd(width)} = ${valueText(value, inner)}`),
    ...blocks.flatMap((block, index) => [...(index > 0 || attributes.length > 0 ? [''] : []), hclText(block, inner)]),
  ];
  return [`${indent}${[kind, ...labels.map(quoted)].join(' ')} {`, ...lines, `${indent}}`].join('\n');
}

function valueText(value: Json, indent: string): string {
  if (typeof value === 'string') return quoted(value);
  if (isList(value)) return `[${value.map((item) => valueText(item, indent)).join(', ')}]`;
  if (!isObject(value)) return String(value);
  const inner = `${indent}  `;
  const lines = Object.entries(value).map(([key, item]) => `${inner}${quoted(key)} = ${valueText(item, inner)}`);
  return `{\n${lines.join('\n')}\n${indent}}`;
}

/**
 * Doubles the first character of template openers (`${`, `%{`) to escape them. Other escapes match JSON's, with two
 * exceptions.
 */
function quoted(text: string): string {
  return printable(JSON.stringify(text))
    .replace(/\\./g, (escape) => unknownEscapes.get(escape) ?? escape)
    .replace(/[$%]\{/g, (start) => `${start.charAt(0)}${start}`);
}

/** HCL has no short escapes for backspace and form feed. */
const unknownEscapes: ReadonlyMap<string, string> = new Map([
  ['\\b', '\\u0008'],
  ['\\f', '\\u000c'],
]);
