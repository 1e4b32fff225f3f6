import type { Plan } from '../domain/actions/commands/command';
import { consumerPlace, type ConsumerKey } from '../domain/base/ids';
import type { Removal } from '../domain/base/removal';
import { formatCount } from '../text/format';
import { nameList } from '../text/name-list';
import type { Translate } from '../ui/translate';

const maxNamesShown = 12;

/** How many messages a change deletes. */
export function describeRemoval(t: Translate, { atLeast, atMost }: Removal): string {
  if (atMost === null) return t('removal:uncounted');
  if (atLeast === atMost) return t('removal:exactly', { count: atMost });
  if (atLeast === 0) return t('removal:atMost', { count: atMost });
  return t('removal:between', { atLeast: formatCount(atLeast), atMost: formatCount(atMost) });
}

/** What a change of settings or of a consumer deletes, and why. Purges and deletions have sentences of their own. */
export function describeSideEffect(t: Translate, { command, removes, losesAcks }: Plan): readonly string[] {
  const { kind } = command;
  if (removes === undefined) return [];
  const { upstreams } = removes;
  if (upstreams !== undefined)
    return [describeRemoval(t, removes), t('removal:upstreams', { streams: nameList(t, upstreams, maxNamesShown) })];
  if (kind === 'messageDelete') return losesAcks && removes.atMost !== 1 ? [describeRemoval(t, removes)] : [];
  return hasSideEffect(kind) ? [describeRemoval(t, removes), t(`removal:why.${kind}`)] : [];
}

const withSideEffect = [
  'streamUpdate',
  'streamCancelMove',
  'consumerCreate',
  'consumerUpdate',
  'consumerDelete',
  'consumerReset',
] as const;
const hasSideEffect = (kind: string): kind is (typeof withSideEffect)[number] =>
  withSideEffect.some((one) => one === kind);

/** For one plan, or all those of a run. */
export function describeLostPositions(t: Translate, plans: readonly Plan[]): readonly string[] {
  const acks = plans.flatMap(({ losesAcks = [] }) => losesAcks);
  const positions = plans.flatMap(({ losesPositions = [] }) => losesPositions);
  const name = (keys: readonly ConsumerKey[]) => {
    const names = keys.map((key) => consumerPlace(key).name);
    return { count: names.length, consumers: nameList(t, names, maxNamesShown) };
  };
  const kind = plans[0]?.command.kind;
  const why = kind === 'streamCancelMove' ? 'removal:skips' : 'removal:positions';
  return [
    ...(acks.length > 0 ? [t('effects:ackAll.body', name(acks))] : []),
    ...(positions.length > 0 ? [kind === 'consumerUpdate' ? t('removal:expires') : t(why, name(positions))] : []),
  ];
}
