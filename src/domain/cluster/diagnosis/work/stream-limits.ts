import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { advanceGrowth, type Growth } from '#domain/cluster/diagnosis/growth.ts';
import { clearsAt, confirmed, type Case, type Verdict } from './case.ts';
import { standstillIds } from './consumer-flow.ts';
import { fillOf, fillValues, type Fill } from './fill.ts';
import { eachStream } from './row-rule.ts';

/** A forecast reaches at most this many times as far ahead as the growth has lasted. */
const maxExtrapolation = 12;

/** A long queue that is read slowly is a few messages short of its limit at most polls. */
const stillFull = 0.98;

/** A stream with `discard: new` rejects messages at its limit, or will. With `discard: old` it only makes room. */
export function streamLimits(): FindingRule {
  return eachStream<Growth>('streamFull', (one) => {
    const { row, model } = one;
    const fill = fillOf(row);
    if (row.intake === 'sealed') return null;
    const verdict = refusing(one, fill) ?? (fill && limitVerdict(one, fill));
    if (verdict === null || verdict.severity === 'advice' || row.config?.retention === 'limits') return verdict;
    // Such a stream keeps only what its consumers have not acknowledged.
    const consumers = consumersOf(model, row.key).slice(0, 50);
    const causes = new Set(consumers.flatMap((consumer) => standstillIds(consumer, row)));
    return { ...verdict, causedBy: [`streamNoConsumer:${row.key}`, ...causes] };
  });
}

function refusing({ row, sources }: Case<StreamModel, Growth>, fill: Fill | null): Verdict | null {
  const spell = sources.balances.streamLedgers.get(row.key)?.full;
  if (!spell || spell.lastAt - spell.since < confirmed) return null;
  const verdict = { code: 'streamFull', severity: 'P2', since: spell.since } as const;
  if (spell.writes === 'full') return fill && { ...verdict, values: fillValues(fill) };
  const max = row.config?.maxMessagesPerSubject ?? 'unlimited';
  // Room for one message is the way to refuse duplicates for good.
  if (max === 'unlimited' || max <= 1) return null;
  return { ...verdict, values: { limit: 'max_msgs_per_subject', used: approximate(max), max: approximate(max) } };
}

function limitVerdict(one: Case<StreamModel, Growth>, fill: Fill): Verdict | null {
  const { row } = one;
  const rejects = row.config?.discard === 'new';
  if (rejects && one.raised === 'streamFull' && fill.share >= stillFull)
    return { code: 'streamFull', severity: 'P2', values: fillValues(fill) };
  const left = timeLeft(one, fill);
  if (left !== null) {
    const values = { ...fillValues(fill), left: { duration: left } };
    return rejects
      ? { code: 'streamFullSoon', severity: 'P3', values }
      : { code: 'streamDropsSoon', severity: 'advice', values };
  }
  if (!rejects || !one.reaches(fill.share, one.threshold('limit-warn'))) return null;
  const holdFor = one.threshold('sustained-for');
  return { code: 'streamNearlyFull', severity: 'P3', values: fillValues(fill), holdFor };
}

/** Until the limit is reached, if that is soon. */
function timeLeft(one: Case<StreamModel, Growth>, { share }: Fill): DurationMs | null {
  const { config, state } = one.row;
  const { at, time } = one.stamp;
  if (config === null || state?.lastTime == null || (config.discard !== 'new' && share > 0.99)) return null;
  const window = one.threshold('growth-window');
  if (time - state.lastTime > window) return null;
  // In millionths of the limit, whichever limit that is.
  one.kept = advanceGrowth(one.earlier, at, share * 1e6, window);
  if (one.kept.rate <= 0) return null;
  const left = Math.max(0, ((1 - share) * 1e6) / one.kept.rate);
  // Once its oldest messages expire, the stream stops growing.
  const age = time - (state.firstTime ?? time);
  if (config.maxAge !== 'unlimited' && age + left > config.maxAge) return null;
  const horizon = Math.min(one.threshold('full-within'), maxExtrapolation * (at - one.kept.since));
  return left * (one.raised === null ? 1 : clearsAt) <= horizon ? left : null;
}
