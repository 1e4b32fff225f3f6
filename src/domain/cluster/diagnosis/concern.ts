import { consumerPlace, streamPlace, type AccountId, type ServerName } from '#domain/base/ids.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { FindingCode } from './codes.ts';
import type { Finding, FindingSubject } from './finding.ts';
import type { Incident } from './incident.ts';

/** What a page is about. */
export type Concern =
  | Exclude<ClusterPart, { kind: 'meta' }>
  | { readonly kind: 'meta' }
  | { readonly kind: 'lag' }
  | { readonly kind: 'account'; readonly account: AccountId };

/**
 * The open finding by which an incident concerns a page. A finding names only its first subjects, so a server that is
 * down also concerns everything that has a replica on one of `hosts`.
 */
export function findingAbout(incident: Incident, concern: Concern, hosts: readonly ServerName[]): Finding | undefined {
  const open = incident.findings.filter(({ phase }) => phase === 'open');
  const [cause] = incident.findings;
  const isHostDown = incident.replicas !== undefined && hosts.includes(incident.replicas.server);
  return open.find((one) => isAbout(one, concern)) ?? (isHostDown && open.includes(cause) ? cause : undefined);
}

const lagCodes: readonly FindingCode[] = [
  'replicaBehind',
  'catchUpStuck',
  'replicaDetached',
  'replicasDiffer',
  'streamReduced',
];

function isAbout({ code, subjects, values }: Finding, concern: Concern): boolean {
  if (concern.kind === 'meta') return code.startsWith('meta') || subjects.some(({ kind }) => kind === 'meta');
  if (concern.kind === 'lag') return lagCodes.includes(code);
  if (concern.kind === 'server' && [values['server'], values['servers']].flat().includes(concern.server)) return true;
  return subjects.some((subject) => touches(subject, concern));
}

/** A stream's page shows the trouble of its consumers, and a consumer's that of its stream. */
function touches(subject: FindingSubject, concern: Exclude<Concern, { kind: 'meta' | 'lag' }>): boolean {
  if (concern.kind === 'server') return subject.kind === 'server' && subject.server === concern.server;
  if (subject.kind === 'consumer' && concern.kind === 'consumer') return subject.consumer === concern.consumer;
  if (subject.kind === 'account') return subject.account === accountOf(concern);
  if (subject.kind !== 'stream' && subject.kind !== 'consumer') return false;
  return concern.kind === 'account' ? accountOf(subject) === concern.account : streamOf(subject) === streamOf(concern);
}

type Asset = Extract<ClusterPart, { kind: 'stream' | 'consumer' }>;

export function streamOf(asset: Asset) {
  return asset.kind === 'stream' ? asset.stream : consumerPlace(asset.consumer).stream;
}

function accountOf(part: Asset | Extract<Concern, { kind: 'account' }>): AccountId {
  return part.kind === 'account' ? part.account : streamPlace(streamOf(part)).account;
}

/** What an address names: an incident, or one of its findings. */
export function findAddressed(incidents: readonly Incident[], incidentId: string, findingId: string) {
  const holding = (id: string) => incidents.filter(({ findings }) => findings.some((one) => one.id === id));
  const named = incidents.find(({ id }) => id === incidentId);
  const holders = holding(findingId || incidentId);
  const incident = named ?? holders.find(({ phase }) => phase === 'open') ?? holders[0];
  const wanted = findingId || (named ? '' : incidentId);
  return { incident, consequence: incident?.findings.slice(1).find(({ id }) => id === wanted) };
}
