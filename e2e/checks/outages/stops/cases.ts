/** Random situations in which someone asks whether a server may stop, and what the right answer is. */
import { Random } from '#testing/asset-config/random.ts';

/** The application is connected to this server, which no fault cuts off. So is the service, until that server is stopped. */
export const home = 'n1';

export type Fault =
  | { readonly kind: 'none' | 'run' }
  /** `held`: only what the first sends is held back, so the second lags while both still list the route. */
  | { readonly kind: 'cut' | 'held'; readonly ends: readonly [string, string] }
  | { readonly kind: 'frozen'; readonly server: string }
  | { readonly kind: 'damaged'; readonly server: string; readonly stream: string };

export interface StopCase {
  readonly number: number;
  readonly servers: readonly string[];
  /** The servers of each stream, by its name. Each has a durable consumer. */
  readonly streams: Readonly<Record<string, readonly string[]>>;
  readonly fault: Fault;
  readonly target: string;
  readonly hasChurn: boolean;
  /** The R1 and R2 streams on the target, or none. */
  readonly accepted: readonly string[];
  readonly acceptsElections: boolean;
  /** Who asks first, and so moves the leaders. */
  readonly first: 'page' | 'command';
  readonly stop: 'kill' | 'stop';
}

const faultKinds = ['cut', 'damaged', 'frozen', 'held', 'run', 'none'] as const;

export function dealCases(seed: number, size: number, count: number): readonly StopCase[] {
  const random = new Random(seed);
  const offset = random.integer(0, faultKinds.length - 1);
  const servers = Array.from({ length: size }, (_, at) => `n${at + 1}`);
  const some = (amount: number, from = servers) =>
    from
      .map((name) => ({ name, rank: random.next() }))
      .sort((a, b) => a.rank - b.rank)
      .slice(0, amount)
      .map(({ name }) => name)
      .sort();
  return Array.from({ length: count }, (_, index): StopCase => {
    const number = index + 1;
    const sizes = {
      A: 3,
      B: 3,
      ...(size > 3 && { WIDE: 5 }),
      ...(random.chance(0.5) && { PAIR: 2 }),
      ...(random.chance(0.5) && { LONE: 1 }),
    };
    const streams = Object.fromEntries(
      Object.entries(sizes).map(([name, replicas]) => [`${name}${number}`, some(replicas)]),
    );
    const kind = faultKinds[(index + offset) % faultKinds.length]!;
    const [a, b] = some(
      2,
      servers.filter((name) => name !== home),
    ) as [string, string];
    const ends = random.chance(0.5) ? ([a, b] as const) : ([b, a] as const);
    const stream = `${size > 3 && random.chance(0.4) ? 'WIDE' : 'B'}${number}`;
    const fault: Fault =
      kind === 'cut' || kind === 'held'
        ? { kind, ends }
        : kind === 'frozen'
          ? { kind, server: a }
          : kind === 'damaged'
            ? { kind, stream, server: random.pick(streams[stream]!) }
            : { kind };
    const target = random.pick(servers.filter((name) => fault.kind !== 'frozen' || name !== fault.server));
    const fragile = Object.keys(streams).filter((name) => streams[name]!.length < 3 && streams[name]!.includes(target));
    return {
      ...{ number, servers, streams, fault, target },
      hasChurn: random.chance(0.4),
      accepted: random.chance(0.85) ? fragile : [],
      acceptsElections: random.chance(0.5),
      first: random.pick(['page', 'command'] as const),
      stop: random.pick(['kill', 'stop'] as const),
    };
  });
}

/** Without access to the account, Conclave can neither verify replicas nor move their leaders. Missing routes take those turns. */
export function withoutAccess(one: StopCase): StopCase {
  const needsAccess = one.fault.kind === 'damaged' || one.fault.kind === 'run';
  return { ...one, acceptsElections: true, fault: needsAccess ? { kind: 'cut', ends: ['n2', 'n3'] } : one.fault };
}

/** The streams that the fault alone has stopped, or has put out of some clients' reach. */
export function harmedByFault({ streams, fault }: StopCase): readonly string[] {
  return Object.keys(streams).filter((name) => {
    const on = streams[name]!;
    if (fault.kind === 'frozen') return on.length < 3 && on.includes(fault.server);
    return 'ends' in fault && on.length < 3 && fault.ends.every((end) => on.includes(end));
  });
}

/**
 * A server that does not hear its leaders keeps calling elections, and wins some. If the stop concerns such a route, the
 * right answer changes back and forth, so two answers that were given one after the other cannot be compared.
 */
export function keepsChanging({ fault, target }: StopCase): boolean {
  return fault.kind === 'held' && fault.ends.includes(target);
}

/** `open`: both answers can be right, and a yes is judged by what the stop does. */
export function rightAnswer(one: StopCase): 'yes' | 'no' | 'open' {
  const { streams, fault, target, accepted, servers, hasChurn } = one;
  const own = Object.keys(streams).filter((name) => streams[name]!.includes(target));
  if (own.some((name) => streams[name]!.length < 3 && !accepted.includes(name))) return 'no';
  const isAtRisk = own.some((name) => harmedByFault(one).includes(name));
  switch (fault.kind) {
    case 'none':
    case 'run':
      return 'yes';
    case 'cut':
      if (!fault.ends.includes(target)) return 'no';
      return isAtRisk ? 'open' : 'yes';
    case 'held':
      return fault.ends.includes(target) ? 'open' : 'no';
    case 'frozen':
      if (
        servers.length === 3 ||
        own.some((name) => streams[name]!.length === 3 && streams[name]!.includes(fault.server))
      )
        return 'no';
      // The streams that come and go may be on both servers.
      return isAtRisk || hasChurn ? 'open' : 'yes';
    case 'damaged':
      if (!own.includes(fault.stream) || fault.server === target) return 'yes';
      // Of five replicas, three intact ones are left. But before 2.11 the damaged one could win the election.
      return streams[fault.stream]!.length === 3 ? 'no' : 'open';
  }
}

export function describeCase({ number, fault, target, hasChurn, accepted, first, stop }: StopCase): string {
  const terms = [
    Object.values(fault).flat().join(' '),
    hasChurn && 'churn',
    accepted.length > 0 && `accepts ${accepted.join(' ')}`,
  ];
  return `case ${number}: ${stop} ${target}, ${first} first; ${terms.filter(Boolean).join('; ')}`;
}
