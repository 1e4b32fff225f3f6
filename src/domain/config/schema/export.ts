/** A configuration in another tool's format. */
export interface ExportedConfig<Field extends string> {
  readonly text: string;
  /** Fields that are set but that the tool cannot express, so it would create a different configuration. */
  readonly missing: readonly Field[];
}

/** A `nats` CLI command. */
export interface NatsCommand<Field extends string> {
  readonly text: string;
  /** Fields without a CLI option, which force passing the whole configuration as a file. */
  readonly byFile: readonly Field[];
}
