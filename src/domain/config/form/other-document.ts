import { isRecord } from '../../../lib/is-record';
import { err, ok, type Result } from '../../../lib/result';

/** What is no configuration, and yet of those who have one: it is told by name. */
export type OtherDocument =
  | 'natsCommand'
  | 'kubernetes'
  | 'terraform'
  /** What the `nats` tool prints for people. */
  | 'report'
  /** As `nats stream ls --json` prints it. */
  | 'names'
  /** As `STREAM.LIST` and `CONSUMER.LIST` answer it. */
  | 'several'
  | 'streamConfig'
  | 'consumerConfig';

const texts: readonly (readonly [OtherDocument, RegExp])[] = [
  ['natsCommand', /^\s*(?:\$ )?nats\s/],
  ['kubernetes', /^apiVersion:/m],
  ['terraform', /^\s*(?:resource|data)\s+"jetstream_/m],
  ['report', /^(?:[╭┌]|Information for (?:Stream|Consumer) |\d\d:\d\d:\d\d Sending request )/m],
];

/** What a text is that is not JSON; `null`: nothing that is known. */
export function detectOtherDocument(text: string): OtherDocument | null {
  return texts.find(([, pattern]) => pattern.test(text))?.[0] ?? null;
}

type JsonRecord = Readonly<Record<string, unknown>>;
type NoConfig =
  | { readonly kind: 'notObject' }
  /** The answer of a server that says no, as `nats ... --json` hands it on. */
  | { readonly kind: 'refusal' }
  | { readonly kind: 'other'; readonly what: OtherDocument };

/**
 * The configuration within what is written around it: by `nats stream info --json`, in `backup.json`, in answers of the API
 * copied whole, and in lists that hold one.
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
