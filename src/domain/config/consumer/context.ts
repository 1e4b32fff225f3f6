import type { ConsumerName } from '#domain/base/ids.ts';
import type { ServerVersions, Version } from '#domain/base/version.ts';
import type { ServerLimits } from '#domain/replies/jsz.ts';
import type { Limits } from '#domain/config/stream/context.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { ConsumerConfig } from './fields.ts';

/** The context for creating or updating a consumer. Rules are skipped for anything unknown (`null`). */
export interface ConsumerContext {
  /** The lowest version in the cluster: see `lowestVersion`. */
  readonly version: Version | null;
  readonly versions: ServerVersions;
  /** The stream's configuration, as reported. */
  readonly stream: StreamConfig;
  /** The stream's consumers, except the internal ones for mirrors and sources. */
  readonly consumers: readonly { readonly name: ConsumerName; readonly config: ConsumerConfig }[];
  readonly limits: Limits | null;
  /** The server-wide limits. */
  readonly serverLimits: ServerLimits | null;
  /** The consumer being updated; `null` when creating one. */
  readonly edited: ConsumerConfig | null;
}
