import type { HandoverPlan, NoteCode, PlanFigures, Remark } from '#domain/handovers/plan.ts';
import { formatBytes, formatDuration } from '#text/format.ts';
import { formatMoment } from '#text/locale.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#text/translator.ts';
import type { namesOfLeg } from '#widgets/handovers/handover-text.ts';
import type { PlanCheck, PlanText } from '#flows/plan/plan-text.ts';
import { describeRemoval } from '#flows/removal-text.ts';

type Names = ReturnType<typeof namesOfLeg>;
type FiguresOf<Kind> = Extract<PlanFigures, { readonly kind: Kind }>;

const maxNames = 12;

/** Every other note tells of something that can be lost, or that breaks an application, and is a risk. */
const places: Readonly<Partial<Record<NoteCode, 'changes' | 'removed' | 'clients' | 'details'>>> = {
  noMirror: 'details',
  newName: 'clients',
  newPlace: 'clients',
  originClosed: 'changes',
  consumersStay: 'details',
  originDeleted: 'removed',
};

export function valuesOfRemark(t: Translate, { amount, names: listed }: Remark<string>, names: Names) {
  return { ...names, amount, bytes: formatBytes(amount), names: nameList(t, listed, maxNames) };
}

/** What a handover without obstacles will do. */
export function describeHandover(t: Translate, plan: HandoverPlan, figures: PlanFigures, names: Names): PlanText {
  const own =
    figures.kind === 'convert'
      ? describeConversion(t, plan, figures, names)
      : figures.kind === 'failOver'
        ? describeFailover(t, plan, figures)
        : describeReturn(t, figures, names);
  const withNotes = (place: Exclude<keyof PlanText, 'loss' | 'isByCounts'>) => [
    ...(own[place] ?? []),
    ...plan.notes
      .filter(({ code }) => (places[code] ?? 'risks') === place)
      .map((note) => t(`handovers:notes.${note.code}`, valuesOfRemark(t, note, names))),
  ];
  return {
    loss: plan.removes ? { tone: 'crit', title: describeRemoval(t, plan.removes) } : own.loss,
    changes: withNotes('changes'),
    removed: withNotes('removed'),
    clients: withNotes('clients'),
    risks: withNotes('risks'),
    details: withNotes('details'),
  };
}

function describeConversion(t: Translate, plan: HandoverPlan, figures: FiguresOf<'convert'>, names: Names): PlanText {
  const { way, messages, pause, keepsIds } = figures;
  const { legs, consumers, redelivered } = plan;
  const isTwice = legs.length > 1;
  const time = formatDuration(pause);
  return {
    loss: { tone: 'ok', title: t('handovers:plan.keeps', { count: messages }), more: [t('handovers:plan.asTheyAre')] },
    changes: [t(`handovers:plan.${way}`)],
    removed: [t(plan.removes ? 'removal:stored' : 'effects:nothing'), t('handovers:plan.previousStays')],
    clients: [
      t(isTwice && way === 'mirror' ? 'handovers:plan.paused.twice' : 'handovers:plan.paused.once', { time }),
      ...(consumers > 0 ? [t('handovers:plan.carried', { count: consumers })] : []),
    ],
    risks: [
      t('handovers:plan.unacknowledged'),
      ...(keepsIds ? [] : [t('handovers:plan.forgetsIds')]),
      ...(redelivered > 0 ? [t('handovers:plan.again', { amount: redelivered })] : []),
    ],
    details: isTwice ? [t('handovers:plan.twice', names)] : [],
  };
}

function describeFailover(t: Translate, plan: HandoverPlan, figures: FiguresOf<'failOver'>): PlanText {
  const { stranded, subjects, seenAt } = figures;
  const { consumers, redelivered } = plan;
  const again = seenAt === null ? t('handovers:plan.again', { amount: redelivered }) : t('handovers:plan.againSince');
  const open = t(stranded.least > 0 ? 'handovers:loss.atLeast' : 'handovers:loss.unknown', { count: stranded.least });
  return {
    loss:
      stranded.most === 0
        ? { tone: 'ok', title: t('handovers:plan.strandsNone'), more: [t('handovers:loss.none')] }
        : {
            tone: 'crit',
            title: t('handovers:plan.strands'),
            more: [open, ...(seenAt === null ? [] : [t('handovers:plan.seenAt', { time: formatMoment(seenAt) })])],
          },
    changes: [t('handovers:plan.promoted', { subjects: nameList(t, subjects, 5) })],
    clients: [
      t('handovers:plan.follow'),
      ...(consumers > 0 ? [t('handovers:plan.carried', { count: consumers })] : []),
    ],
    risks: [t('handovers:plan.forgetsIds'), ...(consumers > 0 && (seenAt !== null || redelivered > 0) ? [again] : [])],
  };
}

function describeReturn(t: Translate, { after, isClosed }: FiguresOf<'comeBack'>, names: Names): PlanText {
  return {
    loss: { tone: after > 0 ? 'warn' : 'ok', title: t('handovers:plan.upTo', { count: after }) },
    changes: [t(isClosed ? 'handovers:plan.originClosed' : 'handovers:plan.originOpen', names)],
  };
}

/** What the absence of obstacles says about a conversion. */
export function checksOfHandover(t: Translate, figures: PlanFigures): readonly PlanCheck[] {
  if (figures.kind !== 'convert') return [];
  const { room, free } = figures;
  return [
    { mark: 'ok', text: t('handovers:plan.inSync') },
    free === null
      ? { mark: 'unknown', text: t('handovers:plan.needs', { room: formatBytes(room) }) }
      : { mark: 'ok', text: t('handovers:plan.needsOf', { room: formatBytes(room), free: formatBytes(free) }) },
  ];
}
