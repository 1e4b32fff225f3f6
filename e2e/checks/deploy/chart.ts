import { parseAllDocuments } from 'yaml';
import { outputOf } from '#e2e/support/programs.ts';

export const chart = 'deploy/helm/conclave';

/** The parts of the chart's objects that the checks read. */
interface Manifest {
  readonly kind: string;
  readonly data: Record<string, string>;
  readonly spec: { readonly template: { readonly spec: PodSpec } };
}

interface PodSpec {
  readonly containers: readonly [{ readonly env: readonly { readonly name: string; readonly value: string }[] }];
  readonly volumes: readonly {
    readonly projected?: {
      readonly sources: readonly { readonly secret?: { readonly items: readonly { key: string; path: string }[] } }[];
    };
  }[];
}

export const asArguments = (values: object) =>
  Object.entries(values).map(([name, value]) => `--set-json=${name}=${JSON.stringify(value)}`);

/** The variables and files that a kubelet would give the container. `existing`: the keys of other Secrets. */
export async function renderPod(values: object, existing: Record<string, string> = {}) {
  const text = await outputOf('helm', 'template', 'conclave', chart, ...asArguments(values));
  const all = parseAllDocuments(text).map((document) => document.toJS() as Manifest);
  const ofKind = (wanted: string) => all.find(({ kind }) => kind === wanted);
  const { containers, volumes } = ofKind('Deployment')!.spec.template.spec;
  const items = volumes
    .flatMap(({ projected }) => projected?.sources ?? [])
    .flatMap(({ secret }) => secret?.items ?? []);
  const secrets = items.map(({ key, path }) => [path, existing[key] ?? atob(ofKind('Secret')!.data[key]!)] as const);
  const files = [...secrets, ...Object.entries(ofKind('ConfigMap')?.data ?? {})];
  return {
    env: Object.fromEntries(containers[0].env.map(({ name, value }) => [name, value])),
    files: Object.fromEntries(files.map(([path, content]) => [`/etc/conclave/${path}`, content])),
  };
}
