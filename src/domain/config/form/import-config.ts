import { err, ok, type Result } from '../../../lib/result';
import { deepEqual } from '../../base/equality';
import { consumerFields } from '../consumer/fields';
import type { ConfigOf, Shape } from '../schema/field';
import { maxConfigTextLength, parseJsonText } from '../schema/json-text';
import { readConfig, type InvalidField, type ParsedConfig } from '../schema/read';
import { streamFields } from '../stream/fields';
import { jsonFault, type JsonFault } from './json-fault';
import { countKnownFields, normalizeConfig } from './normalize-config';
import { detectOtherDocument, extractConfig, type OtherDocument } from './other-document';

const catalogues = { stream: streamFields, consumer: consumerFields } as const;
export type Asset = keyof typeof catalogues;
export type ConfigFor<What extends Asset> = ConfigOf<(typeof catalogues)[What]>;

/** Why a text is nothing to start from. */
export type ImportFault =
  | { readonly kind: 'empty' }
  /** Of a file: it cannot be opened, or its encoding is none of Unicode and nobody can tell which. */
  | { readonly kind: 'noFile' | 'notUnicode' }
  /** More than 1 MiB, or deeper than 32 levels: no configuration is. */
  | { readonly kind: 'tooLong' | 'tooDeep' }
  | ({ readonly kind: 'notJson' } & JsonFault)
  /** JSON, and not an object. */
  | { readonly kind: 'notObject' }
  /** The answer of a server that says no. */
  | { readonly kind: 'refusal' }
  | { readonly kind: 'other'; readonly what: OtherDocument }
  /** An object, and not one field of it is of a configuration. */
  | { readonly kind: 'nothingKnown' }
  /** What holds something else than it should: read as left out, it would be at its default without a word. */
  | { readonly kind: 'misread'; readonly misread: readonly InvalidField[] };

export interface ImportedConfig<Config> extends Pick<ParsedConfig<Config>, 'config' | 'unknown'> {
  /** Fields that are not at their defaults. */
  readonly set: number;
}

/** A configuration from a text that was pasted or dropped; what it does not know of it is kept beside it. */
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

/** Byte order marks and hard spaces come along from files and web pages. Those within texts stay. */
function normalizeWhitespace(text: string): string {
  return text.replace(/"(?:[^"\\]|\\.)*"|[^\S \t\n\r]/g, (part) => (part.startsWith('"') ? part : ' '));
}

function faultOf(text: string): ImportFault {
  const what = detectOtherDocument(text);
  if (what !== null) return { kind: 'other', what };
  const fault = jsonFault(text);
  return fault === null ? { kind: 'notObject' } : { kind: 'notJson', ...fault };
}
