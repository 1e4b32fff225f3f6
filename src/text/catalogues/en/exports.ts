/** A configuration in the formats of other tools. */
export default {
  title: 'Export',
  open: 'Export…',
  copyAs: 'Export as',
  form: {
    cli: 'nats CLI',
    json: 'JSON',
    kubernetes: 'Kubernetes',
    terraform: 'Terraform',
    request: 'Request',
  },
  resourceName: {
    label: 'Name of the resource',
    hint: 'If you have applied this resource before, keep the name that “kubectl get streams,consumers” shows. Deleting it under that name also deletes the stream or consumer.',
    current: 'For a new resource, and for one that Conclave 0.2.0 or later exported.',
    earlier: 'For a resource that Conclave 0.1.0 exported.',
  },
  noRequest: 'No request can be sent for this configuration.',
  missing: 'This format cannot express these settings, so the result will differ: {{fields}}.',
  byFile: 'The command uses a configuration file because the CLI has no flags for these settings: {{fields}}.',
} as const;
