import { none, plus, type Bounds } from '#domain/cluster/balance/bounds.ts';
import { isStopped, type CopyBalance } from './copy-balance.ts';

/** All mirrors and sources that copy from one site to another, or within one. */
export interface SitePair {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly count: number;
  readonly worst: CopyBalance;
  /** Messages per second that the upstreams of the working links take in, as far as that is known. */
  readonly rate: number | null;
  readonly waiting: Backlog;
  readonly skipped: Bounds;
}

/** `null`: nothing is known. An estimate rests on an upstream's last known rate. */
export type Backlog = { readonly count: number; readonly kind: 'counted' | 'atLeast' | 'estimate' } | null;

export function backlogOf({ waiting, forecast, outOfView, state }: CopyBalance): Backlog {
  if (forecast !== null && (outOfView !== null || waiting.least === 0))
    return { count: forecast.waiting, kind: 'estimate' };
  if (waiting.least === 0) return state === 'even' ? { count: 0, kind: 'counted' } : null;
  return { count: waiting.least, kind: waiting.least === waiting.most ? 'counted' : 'atLeast' };
}

const stateOrder: readonly CopyBalance['state'][] = [
  'failing',
  'silent',
  'stalled',
  'unknown',
  'behind',
  'unverified',
  'even',
];

/** The worst first: what will lose messages soonest, then what has stopped, then what has skipped messages, then by backlog. */
export function compareCopies(a: CopyBalance, b: CopyBalance): number {
  const left = ({ forecast }: CopyBalance) => forecast?.loss?.left ?? Number.MAX_VALUE;
  const rank = ({ state, skipped }: CopyBalance) =>
    Math.min(stateOrder.indexOf(state), skipped.least > 0 ? stateOrder.indexOf('behind') - 0.5 : Infinity);
  const waiting = (copy: CopyBalance) => backlogOf(copy)?.count ?? 0;
  return (
    left(a) - left(b) ||
    rank(a) - rank(b) ||
    waiting(b) - waiting(a) ||
    a.key.localeCompare(b.key, 'en', { numeric: true })
  );
}

export function pairKeyOf({ from, to }: Pick<CopyBalance, 'from' | 'to'>): string {
  return `${from} ${to}`;
}

/** The worst first. */
export function sitePairsOf(copies: readonly CopyBalance[]): readonly SitePair[] {
  const pairs = new Map<string, SitePair>();
  for (const copy of copies.toSorted(compareCopies)) {
    const key = pairKeyOf(copy);
    const known = pairs.get(key);
    pairs.set(key, {
      key,
      from: copy.from,
      to: copy.to,
      count: (known?.count ?? 0) + 1,
      worst: known?.worst ?? copy,
      rate: copy.rate === null || isStopped(copy.state) ? (known?.rate ?? null) : (known?.rate ?? 0) + copy.rate,
      waiting: known ? addBacklogs(known.waiting, backlogOf(copy)) : backlogOf(copy),
      skipped: plus(known?.skipped ?? none, copy.skipped),
    });
  }
  return [...pairs.values()];
}

function addBacklogs(a: Backlog, b: Backlog): Backlog {
  const count = (a?.count ?? 0) + (b?.count ?? 0);
  if (a?.kind === 'estimate' || b?.kind === 'estimate') return { count, kind: 'estimate' };
  if (a?.kind === 'counted' && b?.kind === 'counted') return { count, kind: 'counted' };
  return count === 0 ? null : { count, kind: 'atLeast' };
}
