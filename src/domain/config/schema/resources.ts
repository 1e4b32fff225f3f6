/**
 * The names of resources for Kubernetes and Terraform. A name that loses letters to their rules gets a fingerprint, or
 * applying it would overwrite the resource of another. Version 0.1.0 added none, and both tools delete what a renamed
 * resource stood for. So an export must also serve whoever has applied that earlier name.
 */
import { fingerprint } from '#lib/fingerprint.ts';
import type { KubernetesExport } from './export.ts';
import { hclText, type HclBlock } from './hcl.ts';
import type { JsonObject } from './write.ts';
import { yamlText } from './yaml.ts';

const isAscii = (name: string) => /^[ -~]*$/.test(name);
const hostLetters = (name: string) => name.toLowerCase().replace(/[^a-z0-9-]+/g, '-');
const withoutOuterDashes = (name: string) => name.replace(/^-+|-+$/g, '');

/** As for hosts: lower-case letters, digits and dashes, at most 63 characters. */
export function resourceName(name: string): string {
  const plain = withoutOuterDashes(hostLetters(name));
  if (plain.length <= 63 && isAscii(name)) return plain || 'unnamed';
  return `${plain.slice(0, 54) || 'unnamed'}-${fingerprint(name)}`;
}

export function kubernetesResource(
  kind: 'Stream' | 'Consumer',
  assetName: string,
  spec: JsonObject,
): Omit<KubernetesExport<never>, 'missing'> {
  const named = (name: string) => ({
    name,
    text: yamlText({ apiVersion: 'jetstream.nats.io/v1beta2', kind, metadata: { name }, spec }),
  });
  const [name, earlier] = [
    resourceName(assetName),
    withoutOuterDashes(hostLetters(assetName).slice(0, 63)) || 'unnamed',
  ];
  return { ...named(name), earlier: earlier === name ? null : named(earlier) };
}

/** Labels start with a letter or an underscore, and contain no dot. */
export function resourceLabel(name: string): string {
  return isAscii(name) ? plainLabel(name) : `${plainLabel(name)}_${fingerprint(name)}`;
}

function plainLabel(name: string): string {
  return name.replace(/[^A-Za-z0-9_-]+/g, '_').replace(/^(?![A-Za-z_])/, '_');
}

/** Terraform ignores a `moved` block if it has nothing under the earlier label, and refuses one that is ambiguous. */
export function terraformResource(type: string, assetName: string, body: Omit<HclBlock, 'head'>): string {
  const [label, earlier] = [resourceLabel(assetName), plainLabel(assetName)];
  const resource = hclText({ head: ['resource', type, label], ...body });
  if (earlier === label) return resource;
  return `${resource}

# Conclave 0.1.0 exported this resource under another label. This block keeps Terraform from replacing it.
# Remove the block if you never applied that export, or if the label stands for another resource.
moved {
  from = ${type}.${earlier}
  to   = ${type}.${label}
}`;
}
