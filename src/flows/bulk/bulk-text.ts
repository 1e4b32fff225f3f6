import { bulkTotals, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { describeLostPositions } from '#flows/removal-text.ts';

const maxNamed = 10;

export function detailOf(action: BulkAction) {
  return {
    server: 'server' in action ? literal(action.server) : '',
    replicas: action.kind === 'streamScale' ? action.replicas : 0,
  };
}

/** The consequences of the whole run, one sentence per entry. */
export function describeBulk(t: Translate, action: BulkAction, plans: readonly Plan[]): readonly string[] {
  const totals = bulkTotals(plans);
  const { kind } = action;
  return [
    t(`bulk:effect.${kind}`, { ...detailOf(action), count: plans.length }),
    totals.replicasAdded > 0 &&
      t('bulk:added', { count: totals.replicasAdded, bytes: formatBytes(totals.bytesCopied) }),
    kind === 'streamScale' && totals.replicasRemoved > 0 && t('bulk:removed', { count: totals.replicasRemoved }),
    kind === 'streamScale' && action.replicas === 1 && t('effects:singleReplica'),
    (kind === 'streamPurge' || kind === 'streamDelete') && t('bulk:messagesLost', { count: totals.messagesLost }),
    totals.consumersLost > 0 && t('bulk:consumersLost', { count: totals.consumersLost }),
    ...describeLostPositions(t, plans),
    totals.uncounted > 0 && t('bulk:uncounted', { count: totals.uncounted }),
  ].filter((sentence) => sentence !== false);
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
