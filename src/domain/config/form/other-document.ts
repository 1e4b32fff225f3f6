import { isRecord } from '#lib/is-record.ts';
import { err, ok, type Result } from '#lib/result.ts';

/** Documents that users are likely to paste instead of a configuration, recognised so that the error can name them. */
export type OtherDocument =
  | 'natsCommand'
  | 'kubernetes'
  | 'terraform'
  /** Human-readable `nats` CLI output. */
  | 'report'
  /** Output of `nats stream ls --json`. */
  | 'names'
  /** A `STREAM.LIST` or `CONSUMER.LIST` response. */
  | 'several'
  | 'streamConfig'
  | 'consumerConfig';

const texts: readonly (readonly [OtherDocument, RegExp])[] = [
  ['natsCommand', /^\s*(?:\$ )?nats\s/],
  ['kubernetes', /^apiVersion:/m],
  ['terraform', /^\s*(?:resource|data)\s+"jetstream_/m],
  ['report', /^(?:[╭┌]|Information for (?:Stream|Consumer) |\d\d:\d\d:\d\d Sending request )/m],
];

/** Identifies a non-JSON text; `null` if it is not recognised. */
export function detectOtherDocument(text: string): OtherDocument | null {
  return texts.find(([, pattern]) => pattern.test(text))?.[0] ?? null;
}

type JsonRecord = Readonly<Record<string, unknown>>;
type NoConfig =
  | { readonly kind: 'notObject' }
  /** A server error response, as printed by `nats ... --json`. */
  | { readonly kind: 'refusal' }
  | { readonly kind: 'other'; readonly what: OtherDocument };

/**
 * Unwraps the configuration from `nats stream info --json`, `backup.json`, a full API response, or a single-item list.
 */
export function extractConfig(json: unknown): Result<JsonRecord, NoConfig> {
  if (Array.isArray(json)) return onlyOneOf(json);
  if (!isRecord(json)) return err({ kind: 'notObject' });
  if (isRecord(json['error'])) return err({ kind: 'refusal' });
  if ('apiVersion' in json) return err({ kind: 'other', what: 'kubernetes' });
  const list = json['streams'] ?? json['consumers'];
  if (Array.isArray(list)) return onlyOneOf(list);
  return ok(isRecord(json['config']) ? json['config'] : json);
}

function onlyOneOf(list: readonly unknown[]): Result<JsonRecord, NoConfig> {
  const [first, ...others] = list;
  if (!isRecord(first)) return err({ kind: 'other', what: 'names' });
  return others.length === 0 ? extractConfig(first) : err({ kind: 'other', what: 'several' });
}
