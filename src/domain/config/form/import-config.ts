import { err, ok, type Result } from '#lib/result.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import type { ConfigOf, Shape } from '#domain/config/schema/field.ts';
import { maxConfigTextLength, parseJsonText } from '#domain/config/schema/json-text.ts';
import { readConfig, type InvalidField, type ParsedConfig } from '#domain/config/schema/read.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { jsonFault, type JsonFault } from './json-fault.ts';
import { countKnownFields, normalizeConfig } from './normalize-config.ts';
import { detectOtherDocument, extractConfig, type OtherDocument } from './other-document.ts';

const catalogues = { stream: streamFields, consumer: consumerFields } as const;
export type Asset = keyof typeof catalogues;
export type ConfigFor<What extends Asset> = ConfigOf<(typeof catalogues)[What]>;

/** Why a text cannot be imported. */
export type ImportFault =
  | { readonly kind: 'empty' }
  /** The file cannot be opened, or is in an unidentifiable non-Unicode encoding. */
  | { readonly kind: 'noFile' | 'notUnicode' }
  /** Over 1 MiB or more than 32 levels deep, which no configuration is. */
  | { readonly kind: 'tooLong' | 'tooDeep' }
  | ({ readonly kind: 'notJson' } & JsonFault)
  /** Valid JSON, but not an object. */
  | { readonly kind: 'notObject' }
  /** A server error response. */
  | { readonly kind: 'refusal' }
  | { readonly kind: 'other'; readonly what: OtherDocument }
  /** An object without any configuration field. */
  | { readonly kind: 'nothingKnown' }
  /** Fields with invalid values, which would otherwise silently fall back to their defaults. */
  | { readonly kind: 'misread'; readonly misread: readonly InvalidField[] };

export interface ImportedConfig<Config> extends Pick<ParsedConfig<Config>, 'config' | 'unknown'> {
  /** Number of fields that differ from their defaults. */
  readonly set: number;
}

/** Imports a configuration from pasted or dropped text. Unknown fields are returned separately. */
export function importConfig<What extends Asset>(
  text: string,
  what: What,
): Result<ImportedConfig<ConfigFor<What>>, ImportFault> {
  if (text.length > maxConfigTextLength) return err({ kind: 'tooLong' });
  if (text.trim() === '') return err({ kind: 'empty' });
  const plain = normalizeWhitespace(text);
  const json = parseJsonText(plain);
  if (!json.ok) return err(json.error === 'notJson' ? faultOf(plain) : { kind: json.error });
  const found = extractConfig(json.value);
  if (!found.ok) return found;
  const fields = catalogues[what];
  const other = what === 'stream' ? 'consumer' : 'stream';
  const known = countKnownFields(fields, found.value);
  if (countKnownFields(catalogues[other], found.value) > known) return err({ kind: 'other', what: `${other}Config` });
  if (known === 0) return err({ kind: 'nothingKnown' });
  const { config, unknown, misread } = readConfig(fields, normalizeConfig(fields, found.value));
  if (misread.length > 0) return err({ kind: 'misread', misread });
  const values = new Map<string, unknown>(Object.entries(config));
  const set = Object.entries<Shape>(fields).filter(([key, shape]) => !deepEqual(values.get(key), shape.default)).length;
  return ok({ config, unknown, set });
}

/** Replaces byte order marks and non-breaking spaces from files and web pages, except inside strings. */
function normalizeWhitespace(text: string): string {
  return text.replace(/"(?:[^"\\]|\\.)*"|[^\S \t\n\r]/g, (part) => (part.startsWith('"') ? part : ' '));
}

function faultOf(text: string): ImportFault {
  const what = detectOtherDocument(text);
  if (what !== null) return { kind: 'other', what };
  const fault = jsonFault(text);
  return fault === null ? { kind: 'notObject' } : { kind: 'notJson', ...fault };
}
