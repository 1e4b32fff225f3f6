import type { ConsumerName } from '../../base/ids';
import type { ServerVersions, Version } from '../../base/version';
import type { ServerLimits } from '../../replies/jsz';
import type { Limits } from '../stream/context';
import type { StreamConfig } from '../stream/fields';
import type { ConsumerConfig } from './fields';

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
