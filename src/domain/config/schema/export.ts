/** A configuration in another tool's format. */
export interface ExportedConfig<Field extends string> {
  readonly text: string;
  /** Fields that are set but that the tool cannot express, so it would create a different configuration. */
  readonly missing: readonly Field[];
}

/** A resource for Kubernetes, where a change of its name deletes the stream or consumer that it stood for. */
export interface KubernetesExport<Field extends string> extends ExportedConfig<Field> {
  readonly name: string;
  /** The same resource as version 0.1.0 named it. `null`: that name is the same. */
  readonly earlier: { readonly name: string; readonly text: string } | null;
}

/** A `nats` CLI command. */
export interface NatsCommand<Field extends string> {
  readonly text: string;
  /** Fields without a CLI option, which force passing the whole configuration as a file. */
  readonly byFile: readonly Field[];
}
