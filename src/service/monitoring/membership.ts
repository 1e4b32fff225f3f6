import * as v from 'valibot';
import { leadsToCluster } from '#commands/account-cluster.ts';
import type { Transport } from '#transport/transport.ts';
import type { Port } from './port.ts';

const routez = v.object({
  routes: v.nullish(v.array(v.object({ remote_id: v.string(), remote_name: v.optional(v.string()) })), []),
});
/** A gateway's connection is named by the id of the other server. */
const gateway = v.object({ connection: v.optional(v.object({ name: v.optional(v.string()) })) });
const gatewayz = v.object({
  outbound_gateways: v.nullish(v.record(v.string(), gateway), {}),
  inbound_gateways: v.nullish(v.record(v.string(), v.array(gateway)), {}),
});

/** The ids of servers that are linked with each other. */
type Group = ReadonlySet<string>;

/** Which servers belong to the cluster. Only ids count, because another cluster may have all the same names. */
export class PortMembership {
  /** The names, by id, of the servers to which members had routes at the last review. */
  routed: ReadonlyMap<string, string> = new Map();
  #members: Group = new Set();
  #strangers: Group = new Set();

  constructor(private readonly user: Transport | null) {}

  has(id: string | undefined): boolean {
    return id !== undefined && this.#members.has(id);
  }

  /** A member stays one while it runs, even if it is cut off. After a restart it has to be linked again. */
  async review(ports: readonly Port[]): Promise<void> {
    const links = (await Promise.all(ports.map(linksOf))).filter((one) => one !== null);
    const groups = links.reduce<readonly Group[]>((all, { ids }) => joined(all, ids), []);
    const linked = groups.filter((group) => [...group].some((id) => this.has(id) || id === this.user?.server?.id));
    const own = linked.length > 0 ? linked : await this.#withoutMembers(groups);
    if (own.length === 0) return;
    const present = ports.flatMap(({ server }) => server?.id ?? []);
    this.#members = new Set([...present.filter((id) => this.has(id)), ...own.flatMap((group) => [...group])]);
    this.#strangers = new Set(links.flatMap(({ ids }) => ids).filter((id) => !this.has(id)));
    const routes = links.flatMap((one) => (this.has(one.id) ? one.routes : []));
    this.routed = new Map(routes.map(({ remote_id: id, remote_name: name }) => [id, name ?? id]));
  }

  /** At the start, and after all servers have restarted. Without a user, the largest group is the cluster. */
  async #withoutMembers(groups: readonly Group[]): Promise<readonly Group[]> {
    const { user } = this;
    if (user === null) {
      const unjudged = groups.filter((group) => [...group].some((id) => !this.#strangers.has(id)));
      return unjudged.toSorted((a, b) => b.size - a.size).slice(0, 1);
    }
    const verdicts = await Promise.all(groups.map((group) => leadsToCluster(user, (id) => group.has(id))));
    return groups.filter((_, index) => verdicts[index]);
  }
}

async function linksOf(port: Port) {
  if (port.server === null || port.fault !== null) return null;
  const { id } = port.server;
  const [near, far] = await Promise.all([port.read(id, '/routez', routez), port.read(id, '/gatewayz', gatewayz)]);
  if (near === null || far === null) return null;
  const gateways = [...Object.values(far.outbound_gateways), ...Object.values(far.inbound_gateways).flat()];
  const others = [...near.routes.map((route) => route.remote_id), ...gateways.map((one) => one.connection?.name ?? '')];
  return { id, ids: [id, ...others.filter(Boolean)], routes: near.routes };
}

function joined(groups: readonly Group[], ids: readonly string[]): readonly Group[] {
  const touched = groups.filter((group) => ids.some((id) => group.has(id)));
  return [
    ...groups.filter((group) => !touched.includes(group)),
    new Set([...ids, ...touched.flatMap((group) => [...group])]),
  ];
}
