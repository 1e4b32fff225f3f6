import type { Plan } from '#domain/actions/commands/command.ts';
import { consumerPlace } from '#domain/base/ids.ts';
import type { Removal } from '#domain/base/removal.ts';
import { formatCount } from '#text/format.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#ui/translate.ts';

const maxNamesShown = 12;

/** How many messages a change deletes. */
export function describeRemoval(t: Translate, { atLeast, atMost, likely }: Removal): string {
  if (atMost === null) return t('removal:uncounted');
  if (atLeast === atMost) return t('removal:exactly', { count: atMost });
  if (likely !== undefined) return t('removal:likely', { count: likely, atMost: formatCount(atMost) });
  if (atLeast === 0) return t('removal:atMost', { count: atMost });
  return t('removal:between', { atLeast: formatCount(atLeast), atMost: formatCount(atMost) });
}

/** What a change of settings or of a consumer deletes, and why. Purges and deletions have sentences of their own. */
export function describeSideEffect(t: Translate, { command, removes }: Plan): readonly string[] {
  const { kind } = command;
  if (removes === undefined) return [];
  const { upstreams } = removes;
  if (upstreams !== undefined)
    return [describeRemoval(t, removes), t('removal:upstreams', { streams: nameList(t, upstreams, maxNamesShown) })];
  return hasSideEffect(kind) ? [describeRemoval(t, removes), t(`removal:why.${kind}`)] : [];
}

const withSideEffect = [
  'streamUpdate',
  'streamRestore',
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
  const names = plans.flatMap(({ losesPositions = [] }) => losesPositions).map((key) => consumerPlace(key).name);
  if (names.length === 0) return [];
  const kind = plans[0]?.command.kind;
  if (kind === 'consumerUpdate') return [t('removal:expires')];
  const why = kind === 'streamCancelMove' ? 'removal:skips' : 'removal:positions';
  return [t(why, { count: names.length, consumers: nameList(t, names, maxNamesShown) })];
}
