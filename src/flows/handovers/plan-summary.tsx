import type { HandoverPlan, NoteCode, PlanFigures, Remark } from '#domain/handovers/plan.ts';
import { useEndAccounts } from '#state/handovers/use-end-names.ts';
import { formatBytes, formatDuration } from '#text/format.ts';
import { formatMoment, joinSentences } from '#text/locale.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#text/translator.ts';
import { KeyValues, type KeyValue } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { namesOfLeg } from '#widgets/handovers/handover-text.ts';
import { describeRemoval } from '#flows/removal-text.ts';

const maxNames = 12;

/** These tell of something that can be lost, or that breaks an application. */
const warnings: readonly NoteCode[] = [
  'failedAgain',
  'becomesQueue',
  'inMemory',
  'policyChanges',
  'originAway',
  'originUnknown',
  'originConsumers',
];

/** What stands in a handover's way, or else what it will do. */
export function PlanSummary({ plan }: { readonly plan: HandoverPlan }) {
  const { t } = useTranslation();
  const { figures, obstacles, notes, removes, legs } = plan;
  const names = namesOfLeg(legs[0], useEndAccounts());
  const valuesOf = ({ amount, names: listed }: Remark<string>) => ({
    ...names,
    amount,
    bytes: formatBytes(amount),
    names: nameList(t, listed, maxNames),
  });
  if (figures === null || obstacles.length > 0) {
    const tone = obstacles[0]?.code === 'noChange' ? 'unknown' : 'warn';
    return obstacles.map((one) => (
      <Notice key={one.code} tone={tone} title={t(`handovers:obstacles.${one.code}`, valuesOf(one))} />
    ));
  }
  return (
    <section className="flex flex-col gap-3">
      <h3 className="type-label text-text-3">{t('handovers:plan.title')}</h3>
      <KeyValues items={itemsOf(t, plan, figures, names)} />
      {removes && <Notice tone="warn" title={describeRemoval(t, removes)} />}
      <ul className="flex list-disc flex-col gap-1 pl-5 marker:text-text-3 empty:hidden">
        {notes.map((one) => (
          <li key={one.code} data-note={one.code} className={warnings.includes(one.code) ? 'text-warn-ink' : undefined}>
            {t(`handovers:notes.${one.code}`, valuesOf(one))}
          </li>
        ))}
      </ul>
    </section>
  );
}

function itemsOf(
  t: Translate,
  plan: HandoverPlan,
  figures: PlanFigures,
  names: ReturnType<typeof namesOfLeg>,
): readonly KeyValue[] {
  if (figures.kind === 'comeBack') {
    return [
      {
        label: t('handovers:plan.origin'),
        value: t(figures.isClosed ? 'handovers:plan.originClosed' : 'handovers:plan.originOpen', names),
      },
      { label: t('handovers:plan.stranded'), value: t('handovers:plan.upTo', { count: figures.after }) },
    ];
  }
  if (figures.kind === 'failOver') {
    const { stranded, subjects, seenAt } = figures;
    const open = t(stranded.least > 0 ? 'handovers:loss.atLeast' : 'handovers:loss.unknown', { count: stranded.least });
    return [
      { label: t('handovers:plan.stranded'), value: stranded.most === 0 ? t('handovers:loss.none') : open },
      ...(seenAt === null ? [] : [{ label: t('handovers:plan.seenAt'), value: formatMoment(seenAt) }]),
      { label: t('handovers:fields.subjects'), value: nameList(t, subjects, maxNames) },
      { label: t('handovers:plan.pause'), value: t('handovers:plan.forgetsIds') },
      ...consumersOf(t, plan, seenAt !== null),
    ];
  }
  const { way, messages, pause, keepsIds, room, free } = figures;
  const times = plan.legs.length === 1 ? 'once' : 'twice';
  const paused = t(`handovers:plan.paused.${way === 'mirror' ? times : 'once'}`, { time: formatDuration(pause) });
  const sizes = { room: formatBytes(room), free: formatBytes(free) };
  return [
    { label: t('handovers:plan.way'), value: t(`handovers:plan.${way}.${times}`, names) },
    {
      label: t('handovers:plan.pause'),
      value: keepsIds ? paused : joinSentences([paused, t('handovers:plan.forgetsIds')]),
    },
    ...consumersOf(t, plan, false),
    {
      label: t('handovers:plan.room'),
      value: t(free === null ? 'handovers:plan.needs' : 'handovers:plan.needsOf', sizes),
    },
    { label: t('handovers:plan.kept'), value: t('handovers:plan.keeps', { count: messages }) },
  ];
}

function consumersOf(t: Translate, { consumers, redelivered }: HandoverPlan, isAged: boolean): readonly KeyValue[] {
  const again = isAged ? t('handovers:plan.againSince') : t('handovers:plan.again', { amount: redelivered });
  const value = joinSentences([t('handovers:plan.carried', { count: consumers }), again]);
  return consumers > 0 ? [{ label: t('handovers:plan.consumers'), value }] : [];
}
