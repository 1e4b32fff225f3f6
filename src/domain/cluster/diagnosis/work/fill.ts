import { approximate } from '#domain/base/count.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingValue } from '#domain/cluster/diagnosis/finding.ts';

/** How much of one of its size limits a stream uses. */
export interface Fill {
  readonly limit: 'max_msgs' | 'max_bytes';
  readonly used: number;
  readonly max: number;
  readonly share: number;
}

/** The limit that is nearest. `null`: there is none. */
export function fillOf({ config, state }: StreamModel): Fill | null {
  if (config === null || state === null) return null;
  const { maxMessages, maxBytes } = config;
  const messages = maxMessages === 'unlimited' ? null : fill('max_msgs', state.messages, maxMessages);
  const bytes = maxBytes === 'unlimited' ? null : fill('max_bytes', state.bytes, maxBytes);
  return messages === null || (bytes !== null && bytes.share > messages.share) ? bytes : messages;
}

function fill(limit: Fill['limit'], used: number | bigint, max: number | bigint): Fill | null {
  if (max <= 0) return null;
  return { limit, used: approximate(used), max: approximate(max), share: approximate(used) / approximate(max) };
}

export function fillValues({ limit, used, max, share }: Fill): Readonly<Record<string, FindingValue>> {
  const amount = (value: number) => (limit === 'max_bytes' ? { bytes: value } : value);
  return { limit, used: amount(used), max: amount(max), share: { share } };
}
