import type { Plan } from '#domain/actions/commands/command.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { consumerPlace, streamPlace, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import type { HostQuestion } from '#state/frame.ts';
import { literal, shorten } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { useTranslation, type MessageKey, type MessageValues, type Translate } from '#ui/translate.ts';
import { commandMessageKey, commandTargetPath } from '#widgets/command-text.ts';
import { commandTargetName } from '#flows/command-text.ts';
import { describeSideEffect } from '#flows/removal-text.ts';

/** Makes a name fit into a sentence for the host. */
export const named = (name: string): string => shorten(literal(name), 300);

type Target = { readonly stream: StreamKey } | { readonly bucket: StreamKey } | { readonly consumer: ConsumerKey };

/** Returns a function that words a question about this target, which its message calls `{{target}}`. */
export function useQuestion(target: Target): (action: string, key: MessageKey, values?: MessageValues) => HostQuestion {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  return (action, key, values) => {
    const [account = '', ...names] = pathOf(target);
    return { action, summary: t(key, { ...values, target: named([nameOf(account), ...names].join('/')) }) };
  };
}

function pathOf(target: Target): readonly string[] {
  if ('consumer' in target) {
    const { stream, name } = consumerPlace(target.consumer);
    return [...pathOf({ stream }), name];
  }
  const { account, name } = streamPlace('bucket' in target ? target.bucket : target.stream);
  return [account, 'bucket' in target ? (bucketOf(name)?.name ?? name) : name];
}

export function commandQuestion(t: Translate, plan: Plan, nameOf: (account: string) => string): HostQuestion {
  const summary = summaryOf(t, plan, named(commandTargetPath(plan.command, nameOf)));
  return {
    action: plan.command.kind,
    summary: joinSentences([summary, ...describeSideEffect(t, plan).slice(0, 1)]),
  };
}

function summaryOf(t: Translate, plan: Plan, target: string): string {
  const { command, effect, removes } = plan;
  if (effect.kind === 'messagesGo' && removes?.atMost != null)
    return t('guard:purge', { target, count: removes.atMost });
  if (effect.kind === 'streamChanges' && effect.seals) return t('guard:seal', { target });
  const key = commandMessageKey(command);
  if (isOfCluster(key)) return t(`actions:title.${key}`, { name: target });
  return t(`guard:command.${key}`, { target, detail: named(commandTargetName(plan) ?? '') });
}

/** No scope includes these, so no frame asks about them. */
const ofCluster = [
  ...(['streamMove', 'streamCancelMove', 'clientNudge', 'clientClose', 'metaStepDown', 'metaRescue'] as const),
  ...(['serverReload', 'serverRemove', 'serverEvacuate'] as const),
] as const;
const isOfCluster = (key: string): key is (typeof ofCluster)[number] => ofCluster.some((one) => one === key);
