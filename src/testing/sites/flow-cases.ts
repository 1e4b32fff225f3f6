/** Random mirrors and sources between the sites of one deployment. */
import type { Random } from '#testing/asset-config/random.ts';

/** `west` is the other region, behind a gateway. */
export type FlowSite = 'hub' | 'west' | 'edge1' | 'edge2';

export interface FlowCase {
  /** Of the stream that copies. Its upstreams are named after it. */
  readonly name: string;
  readonly kind: 'mirror' | 'source';
  readonly from: readonly FlowSite[];
  readonly to: FlowSite;
  /** The upstreams are in APP. `BARE` imports their API without flow control. */
  readonly account: 'APP' | 'DEST' | 'BARE';
  readonly retention: 'limits' | 'workqueue' | 'interest';
  /** All but `roomy` keep messages for about a third of the outage. */
  readonly limit: 'none' | 'roomy' | 'max_msgs' | 'max_bytes' | 'max_age';
  /** It takes every other message. */
  readonly isFiltered: boolean;
  /** What else the stream that copies does: it has a small limit, other publishers, or its upstream's subjects. */
  readonly extra: 'none' | 'small' | 'publishers' | 'overlap';
  readonly replicas: 1 | 3;
  /** Its upstream is deleted and created again. */
  readonly isRecreated: boolean;
}

const routes = [
  { from: ['edge1'], to: 'hub', account: 'APP' },
  { from: ['edge2'], to: 'hub', account: 'APP' },
  { from: ['edge1', 'edge2'], to: 'hub', account: 'APP' },
  { from: ['edge1', 'hub'], to: 'hub', account: 'APP' },
  { from: ['edge1'], to: 'hub', account: 'APP' },
  { from: ['hub'], to: 'edge1', account: 'APP' },
  { from: ['west'], to: 'hub', account: 'APP' },
  { from: ['hub'], to: 'west', account: 'APP' },
  { from: ['hub'], to: 'hub', account: 'DEST' },
  { from: ['hub'], to: 'hub', account: 'BARE' },
] as const;

export function dealFlows(random: Random, count: number): readonly FlowCase[] {
  return Array.from({ length: count }, (_, index) => {
    const route = routes[index % routes.length]!;
    const kind = route.from.length > 1 || random.chance(0.55) ? 'source' : 'mirror';
    const isFromEdge = route.from[0].startsWith('edge');
    const extras = ['none', 'none', 'none', 'small', ...(kind === 'source' ? (['publishers'] as const) : [])] as const;
    const isOverlapping = kind === 'source' && isFromEdge && random.chance(0.15);
    return {
      name: `FLOW${index}`,
      kind,
      ...route,
      retention: random.pick(['limits', 'limits', 'workqueue', 'interest'] as const),
      limit: random.pick(['none', 'roomy', 'max_msgs', 'max_bytes', 'max_age'] as const),
      isFiltered: random.chance(0.15),
      extra: isOverlapping ? 'overlap' : random.pick(extras),
      replicas: route.to === 'hub' && random.chance(0.25) ? 3 : 1,
      isRecreated: route.from.length === 1 && route.account !== 'BARE' && random.chance(0.1),
    };
  });
}

export const upstreamName = ({ name }: FlowCase, site: FlowSite) => `${name}_AT_${site}`;
export const subjectOf = ({ name }: FlowCase, site: FlowSite | 'own') => `${name}.${site}`;

/** In messages per second. */
export const rate = 2;
const keptSeconds = 16;
/** Without flow control, an upstream stops after 2 MB. */
export const bodySize = ({ account }: FlowCase) => (account === 'BARE' ? 40_000 : 100);

const placements = { hub: { cluster: 'c1' }, west: { cluster: 'c2', tags: ['az:a'] }, edge1: null, edge2: null };

export function upstreamConfig(one: FlowCase, site: FlowSite) {
  const limits = {
    none: {},
    roomy: { max_msgs: 5000 },
    max_msgs: { max_msgs: keptSeconds * rate },
    max_bytes: { max_bytes: keptSeconds * rate * (bodySize(one) + 60) },
    max_age: { max_age: keptSeconds * 1e9 },
  };
  const subjects = [`${subjectOf(one, site)}.*`];
  return {
    name: upstreamName(one, site),
    subjects,
    retention: one.retention,
    placement: placements[site],
    ...limits[one.limit],
  };
}

/** It publishes each message that it stores again, which tells the test what has arrived. */
export function copierConfig(one: FlowCase) {
  const { name, kind, from, to, account, extra } = one;
  const links = from.map((site) => {
    const domain = site.startsWith('edge') ? site : to.startsWith('edge') ? 'hub' : null;
    const inAccount = domain === null ? null : { api: `$JS.${domain}.API` };
    return {
      name: upstreamName(one, site),
      external: account === 'APP' ? inAccount : { api: 'FROM.APP.API', deliver: `deliver.${account}` },
      ...(one.isFiltered && { filter_subject: `${subjectOf(one, site)}.odd` }),
    };
  });
  const own = {
    publishers: [`${subjectOf(one, 'own')}.*`],
    overlap: [`${subjectOf(one, from[0]!)}.*`],
    none: [],
    small: [],
  };
  return {
    name,
    ...(kind === 'mirror' ? { mirror: links[0] } : { sources: links, subjects: own[extra] }),
    num_replicas: one.replicas,
    placement: placements[to],
    republish: { src: `${name}.>`, dest: `stored.${name}.>` },
    ...(extra === 'small' && { max_msgs: 20 }),
  };
}

export function describeFlow(one: FlowCase): string {
  const { name, kind, from, to, account, retention, limit, extra, replicas } = one;
  const traits = [one.isFiltered && 'filtered', extra !== 'none' && extra, one.isRecreated && 'recreated'];
  const place = `${from.join('+')} → ${to}/${account}`;
  return [`${name}: R${replicas} ${kind} ${place}`, retention, limit, ...traits.filter(Boolean)].join(', ');
}
