import { mayDeliverDirectly } from '#contract/features/failures.ts';
import { isPublishSubject } from '#domain/base/subjects.ts';
import { isOffered } from '#domain/failures/agreement.ts';
import {
  type ResendPlan,
  type ResendChoices,
  resendRates,
  maxDirectRate,
  type ReplayTarget,
} from '#domain/failures/resend.ts';
import { useLack, useMayRemove } from '#state/sign-in/use-person.ts';
import { joinSentences } from '#text/locale.ts';
import { RadioField, CheckField } from '#ui/choice-field.tsx';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeLack } from '#widgets/lack-text.ts';
import { describeDirectObstacle } from './plan-text.ts';
interface ResendFieldsProps {
  readonly plan: ResendPlan;
  readonly choices: ResendChoices;
  readonly onChange: (change: Partial<ResendChoices>) => void;
}

/** The choices that a plan leaves: the way, the removal of originals, and the pace. */
export function ResendFields({ plan, choices, onChange }: ResendFieldsProps) {
  const { t } = useTranslation();
  const lack = useLack(mayDeliverDirectly);
  const mayRemove = useMayRemove();
  const obstacles = lack === null ? plan.direct.map((one) => describeDirectObstacle(t, one)) : [describeLack(t, lack)];
  const hasOffer = lack === null && plan.direct.some(isOffered);
  const rateText = (rate: number | null) =>
    rate === null ? t('failures:pace.none') : t('failures:pace.rate', { rate });
  return (
    <>
      {(plan.direct.length > 0 || choices.isDirect) && (
        <RadioField
          label={t('failures:way.label')}
          value={choices.isDirect ? 'direct' : 'publish'}
          options={[
            { value: 'publish', label: t('failures:way.publish'), help: t('failures:way.publishHelp') },
            {
              value: 'direct',
              label: t('failures:way.direct'),
              help: joinSentences([hasOffer ? t('failures:way.directHelp') : '', ...obstacles]),
              disabled: !hasOffer && !choices.isDirect,
            },
          ]}
          onValue={(way) => onChange({ isDirect: way === 'direct' })}
        />
      )}
      {mayRemove && plan.removable + plan.dueRemovals > 0 && (
        <CheckField
          label={t('failures:removeOriginals')}
          checked={choices.removesOriginals}
          onChecked={(removesOriginals) => onChange({ removesOriginals })}
        />
      )}
      <Select
        label={t('failures:pace.label')}
        value={String(choices.rate)}
        options={resendRates.map((rate) => ({ value: String(rate), label: rateText(rate) }))}
        hint={choices.isDirect ? t('failures:pace.direct', { rate: maxDirectRate }) : undefined}
        onValue={(chosen) => onChange({ rate: resendRates.find((rate) => String(rate) === chosen) ?? null })}
      />
    </>
  );
}

/** What has been typed for each kind of target stays when another kind is chosen. */
export interface TypedTarget {
  readonly kind: ReplayTarget['kind'];
  readonly subject: string;
  readonly header: string;
}

/** `null`: what is typed is not usable yet. */
export function targetOf({ kind, subject, header }: TypedTarget): ReplayTarget | null {
  if (kind === 'original') return { kind };
  if (kind === 'header') return header.trim() === '' ? null : { kind, name: header.trim() };
  return isPublishSubject(subject.trim()) ? { kind, subject: subject.trim() } : null;
}

/** Where the messages of a replay go. */
export function TargetFields({
  typed,
  onChange,
}: {
  readonly typed: TypedTarget;
  readonly onChange: (typed: TypedTarget) => void;
}) {
  const { t } = useTranslation();
  const { kind } = typed;
  return (
    <>
      <RadioField
        label={t('failures:target.label')}
        value={kind}
        options={(['original', 'subject', 'header'] as const).map((value) => ({
          value,
          label: t(`failures:target.${value}`),
        }))}
        onValue={(chosen) => onChange({ ...typed, kind: chosen })}
      />
      {kind !== 'original' && (
        <TextField
          mono
          label={t(kind === 'subject' ? 'messages:subject' : 'failures:target.headerName')}
          value={typed[kind]}
          error={
            kind === 'subject' && typed.subject !== '' && targetOf(typed) === null
              ? t('failures:target.badSubject')
              : undefined
          }
          onChange={({ target }) => onChange({ ...typed, [kind]: target.value })}
        />
      )}
    </>
  );
}
