import { oncePer } from '#lib/once-per.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';

const upstreamNames = oncePer(
  (streams: ClusterModel['streams']) => new Set([...streams.values()].flatMap(upstreamNamesOf)),
);

/** Mirrors and sources read through consumers that are not listed. An external one may mean any account's stream. */
export function isUpstream({ streams }: ClusterModel, { domain, account, name }: StreamModel): boolean {
  const names = upstreamNames(streams);
  return names.has(name) || names.has(`${domain}\n${account}\n${name}`);
}

function upstreamNamesOf({ domain, account, config, mirror, sources }: StreamModel): readonly string[] {
  const external = [mirror, ...sources].flatMap((link) => (link?.external === undefined ? [] : link.name));
  const configured = config === null ? [] : [config.mirrorOf ?? [], config.sourcesOf].flat();
  return configured.map((name) => (external.includes(name) ? name : `${domain}\n${account}\n${name}`));
}
