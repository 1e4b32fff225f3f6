import { bucketOf } from '#domain/base/bucket-names.ts';
import { labelOfCopy } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { SkipSpell } from '#domain/cluster/balance/copies/copy-ledger.ts';
import { storedTwiceBy } from '#domain/cluster/balance/copies/statement.ts';
import { isRecent } from '#domain/cluster/balance/spell.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isOutOfService } from '#domain/cluster/model/presence.ts';
import { labelOf } from '#domain/cluster/model/upstreams.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import type { Case, Verdict } from './case.ts';
import { eachStream } from './row-rule.ts';

type CopyCase = Case<StreamModel>;

/** A mirror or source has skipped messages that its upstream removed, or may have. */
export function upstreamSkipped(): FindingRule {
  return eachStream<never>('upstreamSkipped', (one) => {
    const ledger = one.sources.balances.copies.ledgers.get(one.row.key);
    if (ledger === undefined) return null;
    const [proven, possible] = [ledger.skipped, ledger.possiblySkipped].map((spell) =>
      matters(one, spell) ? spell : null,
    );
    if (proven) return { code: 'upstreamSkipped', severity: isByDesign(proven) ? 'P3' : 'P1', ...evidenceOf(proven) };
    return possible && !isByDesign(possible)
      ? { code: 'upstreamMayBeSkipped', severity: 'P2', ...evidenceOf(possible) }
      : null;
  });
}

/** A bucket replaces and expires its values on purpose. A tenant learns nothing of another account's stream. */
function matters(one: CopyCase, spell: SkipSpell | null): spell is SkipSpell {
  if (!isRecent(spell, one.stamp.at, one.threshold('lost-within'))) return false;
  const upstreams = spell.links.map(({ upstream }) => one.model.streams.get(upstream.key));
  return upstreams.every((row) => row !== undefined) && upstreams.some(({ name }) => bucketOf(name) === null);
}

/** Somebody removed the messages, or a newer value took their place. A work queue or interest stream needs no setting to lose them. */
function isByDesign({ setting, links }: SkipSpell): boolean {
  const configs = links.map(({ upstream }) => upstream.latest.config);
  if (configs.some(({ retention }) => retention !== 'limits')) return false;
  const keepsLatest = configs.every(({ maxMessagesPerSubject }) => maxMessagesPerSubject === 1);
  return setting === null || setting === 'allow_rollup_hdrs' || (setting === 'max_msgs_per_subject' && keepsLatest);
}

function evidenceOf({ count, links, setting, since, lastAt }: SkipSpell): Pick<Verdict, 'values' | 'since'> {
  const upstreams = links.map(({ latest }) => labelOf(latest.link));
  const isKept = links.every(({ upstream }) => upstream.latest.config.retention === 'limits');
  const limit = setting ?? (isKept ? [] : 'retention');
  return { values: { messages: count, upstreams, limit, since: { time: since }, last: { time: lastAt } }, since };
}

/** A link copies nothing, and its upstream's limits are about to remove what waits for it. */
export function upstreamDropsSoon(): FindingRule {
  return eachStream<never>('upstreamDropsSoon', (one) => {
    const { row, model, sources } = one;
    const threatened = sources.balances.copies.into(row.key, model).flatMap((copy) => {
      const upstream = copy.upstream === null ? undefined : model.streams.get(copy.upstream);
      const loss = copy.forecast?.loss;
      return upstream && loss && bucketOf(upstream.name) === null ? { copy, upstream, ...loss } : [];
    });
    const [first] = threatened.toSorted((a, b) => a.left - b.left);
    if (first === undefined || first.left > one.threshold('copy-lost-within')) return null;
    const { copy, upstream, left, setting } = first;
    const down = upstream.replicas.flatMap(({ server, presence }) =>
      server !== null && isOutOfService(presence) ? server : [],
    );
    return {
      code: 'upstreamDropsSoon',
      severity: 'P2',
      values: {
        upstream: labelOfCopy(copy),
        waiting: copy.forecast?.waiting ?? 0,
        limit: setting,
        ...(left > 0 && { left: { duration: left } }),
      },
      holdFor: one.threshold('copy-stopped-after'),
      causedBy: [`streamStalled:${row.key}`, `streamFull:${row.key}`, 'leafMissing:', ...down.map(serverDownId)],
    };
  });
}

/** A stream listens on the subjects of one of its sources, and stores their messages twice. */
export function upstreamDoubled(): FindingRule {
  return eachStream<never>('upstreamDoubled', (one) => {
    const copies = one.sources.balances.copies.ledgers.get(one.row.key);
    if (copies === undefined) return null;
    for (const [upstream, ledger] of copies.ledgers) {
      const doubled = copies.doubling.found.get(ledger);
      if (doubled === undefined || one.stamp.at - doubled.lastAt > one.threshold('lost-within')) continue;
      const { subjects, since } = doubled;
      const values = { upstream, subjects, messages: storedTwiceBy(copies, ledger).most, since: { time: since } };
      return { code: 'upstreamDoubled', severity: 'P2', values, since };
    }
    return null;
  });
}

/** A stream has stored more messages than its sources can have read, so they have delivered some again. */
export function upstreamRepeated(): FindingRule {
  return eachStream<never>('upstreamRepeated', (one) => {
    const copies = one.sources.balances.copies.ledgers.get(one.row.key);
    const repeated = copies?.repeats.found;
    if (!repeated || one.stamp.at - repeated.lastAt > one.threshold('lost-within')) return null;
    const { count, since, lastAt } = repeated;
    const upstreams = [...copies.links.keys()];
    const values = { messages: count, upstreams, since: { time: since }, last: { time: lastAt } };
    return { code: 'upstreamRepeated', severity: 'P2', values, since };
  });
}
