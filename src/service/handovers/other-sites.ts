/** How a handover in one cluster's thread reaches another of the service's clusters. */
import type { HandoverSite } from '#commands/handovers/site.ts';
import { err } from '#lib/result.ts';

type Method = keyof HandoverSite;

export interface SiteCall {
  readonly method: Method;
  readonly args: readonly unknown[];
}

export interface OtherClusters {
  /** The ids of the other clusters in which this person, who has a page open here, may start a handover. */
  readonly allowedTo: (person: string) => Promise<readonly string[]>;
  /** `null`: the service has no such cluster, or is not connected to it. */
  readonly call: (cluster: string, call: SiteCall) => Promise<unknown>;
}

export const noOtherClusters: OtherClusters = {
  allowedTo: () => Promise.resolve([]),
  call: () => Promise.resolve(null),
};

/** What each method gives while its cluster is away. */
const whileAway: { readonly [Name in Method]: Awaited<ReturnType<HandoverSite[Name]>> } = {
  request: err({ kind: 'notLive' }),
  change: err({ kind: 'notLive' }),
  publish: err({ kind: 'notLive' }),
  digests: err({ kind: 'noResponse' }),
  shortReplicas: null,
  facts: { version: null, versions: [null], free: [] },
  destinations: [],
  audit: false,
};

export function remoteSite(others: OtherClusters, cluster: string): HandoverSite {
  const remote =
    <Name extends Method>(method: Name) =>
    async (...args: Parameters<HandoverSite[Name]>) =>
      // oxlint-disable-next-line typescript/consistent-type-assertions -- the other side calls the method of this name
      ((await others.call(cluster, { method, args })) ?? whileAway[method]) as (typeof whileAway)[Name];
  return {
    request: remote('request'),
    change: remote('change'),
    publish: remote('publish'),
    digests: remote('digests'),
    shortReplicas: remote('shortReplicas'),
    facts: remote('facts'),
    destinations: remote('destinations'),
    audit: remote('audit'),
  };
}

export function answerSiteCall(site: HandoverSite, { method, args }: SiteCall): unknown {
  return Reflect.apply(site[method], undefined, args);
}
