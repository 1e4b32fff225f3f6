import { overlapBetween } from '#domain/base/subjects.ts';
import { between, excess } from '#domain/cluster/balance/bounds.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';
import type { RemovingSetting } from '#domain/cluster/balance/removal.ts';
import type { LinkLedger } from './link-ledger.ts';

/** Messages that some of a stream's links have skipped, or may have. */
export interface Skip {
  readonly count: number;
  /** The links in question. Of several, each may have any share. */
  readonly links: readonly LinkLedger[];
  readonly setting: RemovingSetting | null;
}

interface SettlementTerms {
  /** The messages that these links have passed and that the stream has not stored, without any that an upstream out of view may explain. */
  readonly shortfall: number;
  /** A further shortfall, which has not lasted yet. */
  readonly open: number;
  /** The shortfall is all that is missing, and not only a lower bound. */
  readonly isExact: boolean;
}

export interface Settlement {
  readonly proven: Skip | null;
  /** The upstream's limits overtook a link that was cut, and nothing shows whether it had the messages by then. */
  readonly possible: Skip | null;
}

/**
 * Shares a shortfall among the links. A link can only have skipped what its upstream no longer has, so it gets at most that,
 * and at least what the others cannot have skipped.
 */
export function settle(ledgers: readonly LinkLedger[], { shortfall, open, isExact }: SettlementTerms): Settlement {
  const all = ledgers.map((ledger) => {
    const { gone, wasCut, wasUnprotected, carried, doubted, isReported, latest } = ledger;
    return {
      ledger,
      ...gone,
      wasCut,
      wasUnprotected,
      added: gone.count - carried,
      undoubted: gone.count - doubted,
      isReported,
      isSeen: latest.after !== undefined,
    };
  });
  const sum = (among: typeof all) => among.reduce((subtotal, { count }) => subtotal + count, 0);
  const skipOf = (count: number, among: typeof all): Skip | null =>
    count === 0 ? null : { count, links: among.map(({ ledger }) => ledger), setting: among[0]?.setting ?? null };
  const suspects = all.filter(({ count, isSeen }) => count > 0 && isSeen);
  const total = sum(suspects);
  const explained = Math.min(shortfall, total);
  const hiding = ledgers.filter((ledger) => !ledger.isReported && hasRemovedAny(ledger));
  for (const { ledger, count, added, wasCut, isReported, isSeen } of all) {
    // An inferred position can hide a small loss for a while, so a link that was never cut may be innocent of this one.
    const mayBeOfOther = !wasCut && ledger.carried === 0 && hiding.some((other) => other !== ledger);
    const least = isSeen && !mayBeOfOther ? excess(explained, total - count) : 0;
    const upper = isReported ? Math.min(count, isExact ? shortfall : Infinity) : added;
    // An inferred position may be too high, which only an exact shortfall would show. It also hides a small one while busy.
    const isBounded = isReported || isExact || !hasRemovedAny(ledger);
    // Publishers of its own hide an old loss for good, so a later shortfall of their stream has a new cause.
    const old = ledger.latest.stream.config.subjects.length > 0 ? 0 : count - added;
    const carried = Math.min(count - least, isReported ? open : Math.max(open, wasCut ? count : old));
    ledger.settle(between(least, isBounded ? upper : Infinity), carried, open);
  }

  const cut = suspects.filter(({ wasCut }) => wasCut);
  const overtaken =
    isExact || explained > 0
      ? []
      : cut.filter(({ setting, wasUnprotected, added }) => (setting !== null || wasUnprotected) && added > 0);
  for (const { ledger } of overtaken) ledger.doubted = ledger.carried;
  const possible = overtaken.reduce((subtotal, { undoubted }) => subtotal + undoubted, 0);
  return { proven: skipOf(explained, sum(cut) >= explained ? cut : suspects), possible: skipOf(possible, overtaken) };
}

function hasRemovedAny({ upstream: { latest } }: LinkLedger): boolean {
  return latest.state.messages !== latest.state.lastSeq;
}

/** A stream drops a message whose `Nats-Msg-Id` it has seen, so one that comes in two ways is stored once on purpose. */
export function mayDropDuplicates({ config }: StreamReading, ledgers: readonly LinkLedger[]): boolean {
  if (config.mirrorOf !== null || !config.other['duplicate_window']) return false;
  // A stream without subjects of its own can hold any.
  const subjects = ledgers.map(({ upstream: { latest } }) =>
    latest.config.subjects.length > 0 ? latest.config.subjects : ['>'],
  );
  const earlier = [...config.subjects];
  return subjects.some((own) => {
    const isRepeated = overlapBetween(own, earlier) !== null;
    earlier.push(...own);
    return isRepeated;
  });
}
