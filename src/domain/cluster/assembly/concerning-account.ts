import type { ClusterModel, MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { isOutOfService } from '#domain/cluster/model/presence.ts';
import type { ApiListing } from '#domain/cluster/model/summary.ts';
import { unusedServers } from '#domain/cluster/model/unused-servers.ts';

type Parts = Pick<ClusterModel, 'servers' | 'metas'>;

/** What one account's verdict rests on: not a server that is away and holds nothing of it. */
export function concerningAccount(
  model: Parts & Pick<ClusterModel, 'streams'>,
  listing: ApiListing | undefined,
): Parts {
  const { servers, metas } = model;
  const away = [...servers.values()].filter(({ presence }) => isOutOfService(presence));
  if (away.length === 0) return { servers, metas };
  const unused = unusedServers(model, listing);
  const ignored = new Set(away.flatMap(({ name }) => (unused.has(name) ? [name] : [])));
  // A meta group that has a leader serves the account, however many of its peers are away.
  const served = (meta: MetaGroup): MetaGroup =>
    ignored.size === away.length && meta.leadership.kind === 'led' ? { ...meta, mark: 'ok' } : meta;
  return {
    servers: new Map([...servers].filter(([name]) => !ignored.has(name))),
    metas: new Map([...metas].map(([domain, meta]) => [domain, served(meta)])),
  };
}
