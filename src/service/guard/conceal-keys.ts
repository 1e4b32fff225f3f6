import * as v from 'valibot';
import type { FromEngine } from '#engine/protocol.ts';
import { isRecord } from '#lib/is-record.ts';

const filterSubjects = v.pipe(
  v.array(v.string()),
  v.someItem((filter) => filter.startsWith('$KV.')),
);
/** Whoever reads or watches a key does so with an ephemeral consumer, whose filter is that key. */
const keyReader = v.object({ config: v.object({ durable: v.literal(false), filterSubjects }) });
const ephemeralDetail = v.object({
  value: v.object({ facts: v.object({}), config: v.object({ durableName: v.literal('') }) }),
});

export function withoutKeysInFilters(message: FromEngine): FromEngine {
  if (message.type === 'res' && message.ok && v.is(ephemeralDetail, message.value))
    return { ...message, value: withoutKeys(message.value) };
  if (message.type !== 'patch' || message.topic !== 'consumers') return message;
  const rows = message.rows.map((one) => (v.is(keyReader, one.row) ? { ...one, row: withoutKeys(one.row) } : one));
  return { ...message, rows };
}

function withoutKeys(value: unknown): unknown {
  if (typeof value === 'string') return value.replace(/^(\$KV\.[^.]+\.)(?!>$).+/s, '$1•••');
  if (Array.isArray(value)) return value.map(withoutKeys);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, withoutKeys(part)]));
}
