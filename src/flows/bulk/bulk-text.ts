import { bulkTotals, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { describeCutOff } from '#flows/asset-effect-text.ts';
import type { PlanText } from '#flows/plan/plan-text.ts';
import { describeLostPositions } from '#flows/removal-text.ts';

const maxNamed = 10;

export function detailOf(action: BulkAction) {
  return {
    server: 'server' in action ? literal(action.server) : '',
    replicas: action.kind === 'streamScale' ? action.replicas : 0,
  };
}

/** What the whole run does. `copies`: the other streams that mirror or source those that it deletes. */
export function describeBulk(
  t: Translate,
  action: BulkAction,
  plans: readonly Plan[],
  copies: readonly string[],
): PlanText {
  const totals = bulkTotals(plans);
  const { kind } = action;
  const effect = t(`bulk:effect.${kind}`, { ...detailOf(action), count: plans.length });
  const uncounted = totals.uncounted > 0 ? [t('bulk:uncounted', { count: totals.uncounted })] : [];
  const details = [t('bulk:how')];
  if (kind === 'streamPurge' || kind === 'streamDelete')
    return {
      loss: { tone: 'crit', title: t('bulk:messagesLost', { count: totals.messagesLost }), more: uncounted },
      removed: [
        effect,
        ...(totals.consumersLost > 0 ? [t('bulk:consumersLost', { count: totals.consumersLost })] : []),
      ],
      clients: kind === 'streamDelete' ? [t('effects:publishersFail'), t('effects:consumersEnd')] : [],
      risks: describeCutOff(t, copies),
      details,
    };
  const { replicasAdded: added, replicasRemoved: removed } = totals;
  const isSingle = kind === 'streamScale' && action.replicas === 1;
  return {
    loss: isSingle
      ? { tone: 'warn', title: t('effects:leavesOne'), more: [t('effects:singleReplica')] }
      : removed > 0 && plans.some(({ isByLeader }) => isByLeader)
        ? { tone: 'unknown', title: t('effects:notCompared') }
        : undefined,
    isByCounts: removed > 0,
    changes: [
      effect,
      ...(added > 0 ? [t('bulk:added', { count: added, bytes: formatBytes(totals.bytesCopied) })] : []),
      ...uncounted,
    ],
    removed: removed > 0 ? [t('bulk:removed', { count: removed })] : [],
    clients: kind === 'streamScale' ? [] : [t('effects:leadersMove')],
    risks: describeLostPositions(t, plans),
    details,
  };
}

/** For the host of a frame: all that is not folded, as one text. */
export function summaryOfBulk({ loss, changes = [], removed = [], risks = [] }: PlanText): readonly string[] {
  return [...changes, ...removed, ...(loss?.tone === 'crit' ? [loss.title] : []), ...(loss?.more ?? []), ...risks];
}

/** For the host of a frame, whose question cannot show the list. */
export function nameStreams(t: Translate, streams: readonly Pick<StreamModel, 'accountName' | 'name'>[]): string {
  const paths = streams.slice(0, maxNamed).map(({ accountName, name }) => literal(`${accountName}/${name}`));
  const [names, more] = [formatList(paths, 'comma'), streams.length - paths.length];
  return more === 0 ? t('bulk:named', { names }) : t('bulk:namedInPart', { names, more });
}

/** One stream's part in the consequences, in a few words. */
export function describeShare(t: Translate, { effect, basis, removes }: Plan): string {
  if (effect.kind === 'replicasChange') return t('bulk:share.scale', { from: effect.from, to: effect.to });
  if (effect.kind === 'copyGoes') return formatBytes(effect.bytes);
  if (effect.kind === 'messagesGo') return t('bulk:share.messages', { messages: formatCount(removes?.atMost ?? null) });
  if (effect.kind === 'streamGoes') return t('bulk:share.messages', { messages: formatCount(effect.messages) });
  return t('actions:preflight.leader', { leader: literal(basis.leader ?? '') });
}
