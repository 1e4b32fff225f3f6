import { consumerKey, streamPlace } from '#domain/base/ids.ts';
import { keyOfHeld, lossFindingId } from '#domain/cluster/losses/loss.ts';
import type { FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import {
  bad,
  slowly,
  type FindingCandidate,
  type FindingRule,
  type ScheduledRule,
} from '#domain/cluster/diagnosis/finding-rule.ts';
import { latecomersFirst } from '#domain/cluster/diagnosis/latecomers.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import type { Deviation } from './deviation.ts';

/** With more affected streams than this, an account has one finding for all of them. */
const maxStreamsApart = 10;

type Group = readonly [Deviation, ...Deviation[]];

export function expectedRules(): readonly ScheduledRule[] {
  return [slowly(missing), slowly(assetDiffers)];
}

/** A stream and its consumers share a finding, which therefore lasts until the last of them is back. */
const missing: FindingRule = (input) => {
  const lost = input.deviations.filter(({ gone }) => gone !== null && gone.how !== 'inConclave');
  const inRestart = new Map(input.losses.map((loss) => [keyOfHeld(loss.held), loss]));
  return grouped('expectedMissing', lost, input).flatMap(([id, group]) => {
    const named = latecomersFirst(namedIn(group), (one) => one.gone?.at ?? input.model.now);
    const [{ stream, consumer, gone }] = named;
    const loss = gone?.client ? undefined : inRestart.get(stream);
    const kind = consumer === null ? 'stream' : 'consumer';
    const { name = null, user = null, address = null } = gone?.client ?? {};
    const at = gone?.at ?? input.model.now;
    return bad({
      id,
      code: gone?.client ? `${kind}Deleted` : `${kind}Missing`,
      severity: 'P2',
      subjects: subjectsOf(named),
      since: group[0].gone?.at ?? at,
      causedBy: loss ? [lossFindingId(loss)] : [],
      values: {
        first: subjectOf(named[0]).name,
        time: { time: at },
        client: name === null ? [] : [name],
        user: user === null ? [] : [user],
        address: address === null ? [] : [address],
        consumers: group.filter((one) => one.consumer !== null).length,
      },
    });
  });
};

const assetDiffers: FindingRule = (input) => {
  const changed = input.deviations.filter(({ gone }) => gone === null);
  return grouped('assetDiffers', changed, input).flatMap(([id, group]) => {
    const changes = group[0].changes.map(({ field, from, to }) => `${field}: ${from ?? '—'} → ${to ?? '—'}`);
    const values = { first: subjectOf(group[0]).name, changes: { text: changes.join('; ') } };
    return bad({ id, code: 'assetDiffers', severity: 'P3', subjects: subjectsOf(namedIn(group)), values });
  });
};

/** The deviations by finding id. Streams stay before consumers. */
function grouped(rule: string, all: readonly Deviation[], { isRaised }: RuleInput): readonly [string, Group][] {
  return [...groupBy(all, ({ stream }) => `${rule}:${streamPlace(stream).account}`)].flatMap(([id, ofAccount]) => {
    const byStream = groupBy(ofAccount, ({ stream }) => `${rule}:${stream}`);
    return byStream.size > maxStreamsApart || isRaised(id)
      ? [[id, ofAccount] satisfies [string, Group]]
      : [...byStream];
  });
}

function groupBy(all: readonly Deviation[], keyOf: (one: Deviation) => string): ReadonlyMap<string, Group> {
  const groups = new Map<string, [Deviation, ...Deviation[]]>();
  for (const one of all) {
    const key = keyOf(one);
    const group = groups.get(key);
    if (group) group.push(one);
    else groups.set(key, [one]);
  }
  return groups;
}

/** The streams of a group, or its consumers if it has no stream. */
function namedIn([first, ...rest]: Group): Group {
  return [first, ...rest.filter(({ consumer }) => (consumer === null) === (first.consumer === null))];
}

function subjectsOf([first, ...others]: Group): FindingCandidate['subjects'] {
  return [subjectOf(first), ...others.map(subjectOf)];
}

function subjectOf({ stream, consumer, accountName }: Deviation): FindingSubject {
  const name = `${accountName} / ${streamPlace(stream).name}`;
  return consumer === null
    ? { kind: 'stream', stream, name }
    : { kind: 'consumer', consumer: consumerKey(stream, consumer), name: `${name} / ${consumer}` };
}
