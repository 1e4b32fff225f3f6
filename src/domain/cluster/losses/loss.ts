import { streamKey, type DomainName, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';

/** A stream with what it held when it was last seen. */
export type HeldStream = RememberedStream & { readonly state: StreamState };

/**
 * After a restart, `streamsDropped`: the stream is gone, or another has its name; `streamRewound`: it is there, without
 * some messages. `lostInMove`: data is missing after a change of peers that Conclave has made. `streamsVanished`: the
 * stream is gone, although its servers kept running.
 */
export const lossCodes = ['streamsDropped', 'streamRewound', 'lostInMove', 'streamsVanished'] as const;
export type LossCode = (typeof lossCodes)[number];

/** `accountOff`: its servers no longer run JetStream for its account. `inMemory`: it was in the memory of one server. */
export const lossCauses = ['accountOff', 'inMemory'] as const;

/** What a stream has lost. */
export interface Loss {
  readonly code: LossCode;
  readonly held: HeldStream;
  readonly cause?: (typeof lossCauses)[number] | undefined;
  /** The servers that restarted or else those whose replicas lack the data. */
  readonly servers: readonly ServerName[];
  /** When it was found. */
  readonly at: LocalMs;
  /** The least number of messages that are gone, without those that would have expired anyway. */
  readonly messages: number;
  /** The stream was seen with only some of its old messages, so having old ones does not show that all are back. */
  readonly isPartial: boolean;
  /** The names of the consumers that a move has deleted or set back. */
  readonly consumers?: readonly string[] | undefined;
}

export function isLossCode(code: string): code is LossCode {
  return lossCodes.some((one) => one === code);
}

/** Whether a restart could take anything from this stream that it is meant to keep. */
export function isHeld(stream: RememberedStream): stream is HeldStream {
  return stream.state !== null && stream.isVolatile !== true;
}

export function keyOfHeld({ domain, account, name }: RememberedStream): StreamKey {
  return streamKey(domain, account, name);
}

/** Streams that had the same name one after another each have their own loss. */
export function lossId({ held }: Loss): string {
  return `${keyOfHeld(held)}\n${String(held.created)}`;
}

/** The id of the finding that reports it. */
export function lossFindingId({ code, held }: Loss): string {
  return `${code}:${held.domain}`;
}

/** The id of the finding about a domain's lost streams. For `causedBy`. */
export function droppedId(domain: DomainName): string {
  return `streamsDropped:${domain}`;
}

/** The same for the streams that have vanished from running servers. */
export function vanishedId(domain: DomainName): string {
  return `streamsVanished:${domain}`;
}
