/** Where one NATS Streaming system is reached. Never includes credentials. */
export interface StreamingAddress {
  /** Tells the systems of an installation apart. */
  readonly name: string;
  /** `null`: the only one that is found there. */
  readonly clusterId: string | null;
  /** The NATS servers that its clients connect to. */
  readonly urls: readonly string[];
  /** The origins of its servers' monitoring ports, standbys included, such as `http://stan-0:8222`. */
  readonly monitors: readonly string[];
}
