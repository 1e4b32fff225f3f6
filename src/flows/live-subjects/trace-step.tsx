import { ArrowRightLeft, Cable, Cog, Database, Globe, Import, Leaf, Plug, type LucideIcon } from 'lucide-react';
import type { TraceStep, TraceStepKind } from '#domain/live-subjects/trace-tree.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

const icons: Readonly<Record<TraceStepKind, LucideIcon>> = {
  mapping: ArrowRightLeft,
  streamImport: Import,
  serviceImport: Import,
  stream: Database,
  client: Plug,
  route: Cable,
  gateway: Globe,
  leaf: Leaf,
  internal: Cog,
};

/** One thing that a server does with a traced message, on one line. */
export function TraceStepText({ step: { kind, event, count, next } }: { readonly step: TraceStep }) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const Icon = icons[kind];
  const { name, account, subject, queue, error, isUnwanted } = event;
  const facts = joinFacts([
    account === '' ? '' : t('live-subjects:trace.account', { name: fullName(nameOf(account)) }),
    queue === '' ? '' : t('live-subjects:trace.queue', { name: fullName(queue) }),
    count > 1 ? t('live-subjects:trace.alike', { number: count }) : '',
  ]);
  // The box below names the next server.
  const isNamedBelow = next !== null && next !== 'missing';
  return (
    <div data-testid="trace-step" data-kind={kind} className="flex flex-wrap items-center gap-x-3">
      <span className="flex items-center gap-2 text-text-2">
        <Icon size={14} aria-hidden className="shrink-0" />
        {t(`live-subjects:trace.step.${kind}`)}
      </span>
      {name !== '' && !isNamedBelow && <Name text={name} className="font-semibold" />}
      {subject !== '' && <Name text={subject} className="type-mono" />}
      {facts !== '' && <span className="text-text-2">{facts}</span>}
      {isUnwanted && <span className="text-warn-ink">{t('live-subjects:trace.unwanted')}</span>}
      {error !== '' && <span className="text-crit-ink">{literal(error)}</span>}
    </div>
  );
}
