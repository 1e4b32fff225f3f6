import { printable } from '#lib/plain-json.ts';
import { isList, isObject, type Json } from './write.ts';

/**
 * Writes plain objects and lists as YAML, for a Kubernetes resource. Ambiguous strings are written as JSON strings,
 * which every YAML parser accepts.
 */
export function yamlText(json: Json, indent = ''): string {
  const inner = `${indent}  `;
  // An item's first field or element goes on the same line as its dash.
  if (isList(json) && json.length > 0)
    return json.map((item) => `${indent}- ${yamlText(item, inner).slice(inner.length)}`).join('\n');
  if (isObject(json) && hasFields(json))
    return Object.entries(json)
      .map(([key, value]) => `${indent}${plainOrQuoted(key)}:${below(value, inner)}`)
      .join('\n');
  return `${indent}${isList(json) ? '[]' : isObject(json) ? '{}' : scalar(json)}`;
}

function below(value: Json, inner: string): string {
  const isBlock = isList(value) ? value.length > 0 : isObject(value) && hasFields(value);
  return isBlock ? `\n${yamlText(value, inner)}` : ` ${yamlText(value)}`;
}

const hasFields = (json: object) => Object.keys(json).length > 0;

function scalar(value: string | number | bigint | boolean | null): string {
  return typeof value === 'string' ? plainOrQuoted(value) : String(value);
}

const plain = /^[A-Za-z_][A-Za-z0-9_./-]*$/;
/** Words that YAML 1.1 parsers do not read as strings. */
const reserved = /^(?:true|false|yes|no|on|off|null|y|n|nan|inf)$/i;

function plainOrQuoted(text: string): string {
  return plain.test(text) && !reserved.test(text) ? text : printable(JSON.stringify(text));
}
