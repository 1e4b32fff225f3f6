import { Server } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import type { TraceReport } from '#domain/live-subjects/trace.ts';
import { traceTree, type TraceStep, type TraceStop, type TraceTree } from '#domain/live-subjects/trace-tree.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { literal } from '#text/literal.ts';
import { formatClock, joinFacts, joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { Panel } from '#ui/panel.tsx';
import type { Tone } from '#ui/tone.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { TraceStepText } from './trace-step.tsx';

/** Of one server. Its links, streams and imports are always drawn. */
const maxSubscribersDrawn = 20;

interface TraceDrawingProps {
  readonly subject: string;
  readonly at: number;
  readonly reports: readonly TraceReport[];
}

/** The way of a message as a tree: each server, and below it what it does and where it sends the message on. */
export function TraceDrawing({ subject, at, reports }: TraceDrawingProps) {
  const { t } = useTranslation();
  const tree = useMemo(() => traceTree(reports), [reports]);
  const { tone, text } = verdictOf(t, tree);
  return (
    <Panel title={t('live-subjects:trace.title', { subject: fullName(subject) })} meta={formatClock(at)}>
      <div data-testid="trace" data-whole={tree.isWhole} className="flex flex-col gap-3 wrap-anywhere">
        <p role="status" data-testid="trace-verdict" className="flex flex-wrap items-center gap-x-4">
          <Status mark={tone} word={text} />
          {tree.streams + tree.subscribers > 0 &&
            joinFacts([
              t('live-subjects:trace.streams', { count: tree.streams }),
              t('live-subjects:trace.subscribers', { count: tree.subscribers }),
            ])}
        </p>
        {tree.roots.map((stop, index) => (
          // A server can be passed twice, and the order is fixed.
          <div key={`${String(index)} ${stop.report.hop}`}>
            {stop.report.hop !== '' && <p className="pb-1 text-text-2">{t('live-subjects:trace.detached')}</p>}
            <Stop stop={stop} />
          </div>
        ))}
        <p className="type-small text-text-3">
          {joinSentences([
            tree.isWhole ? '' : t('live-subjects:trace.partialBody'),
            tree.hasImport ? t('live-subjects:trace.imports') : '',
            t('live-subjects:trace.scope'),
          ])}
        </p>
      </div>
    </Panel>
  );
}

function verdictOf(t: Translate, tree: TraceTree): { readonly tone: Tone; readonly text: string } {
  if (!tree.isWhole) return { tone: 'unknown', text: t('live-subjects:trace.partial') };
  if (tree.hasError) return { tone: 'warn', text: t('live-subjects:trace.hindered') };
  if (tree.streams + tree.subscribers > 0) return { tone: 'ok', text: t('live-subjects:trace.arrives') };
  if (tree.hasImport) return { tone: 'unknown', text: t('live-subjects:trace.leaves') };
  return { tone: 'warn', text: t('live-subjects:trace.unheard') };
}

function Stop({ stop: { report, steps } }: { readonly stop: TraceStop }) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const [arrival] = report.events;
  const undrawn = new Set(steps.filter(({ kind }) => kind === 'client').slice(maxSubscribersDrawn));
  const more = [...undrawn].reduce((sum, { count }) => sum + count, 0);
  return (
    <div data-testid="trace-stop" data-server={report.server}>
      <div className="inline-flex max-w-full flex-wrap items-center gap-x-3 rounded-panel border border-line-strong bg-raised px-2 py-1">
        <span className="flex min-w-0 items-center gap-2 font-semibold">
          <Server size={14} aria-hidden className="shrink-0" />
          <Name text={report.server} />
        </span>
        <span className="text-text-2">
          {joinFacts([
            report.cluster === '' ? '' : t('live-subjects:trace.cluster', { name: fullName(report.cluster) }),
            arrival?.account ? t('live-subjects:trace.account', { name: fullName(nameOf(arrival.account)) }) : '',
          ])}
        </span>
        {arrival?.subject && <Name text={arrival.subject} className="type-mono text-text-2" />}
        {arrival?.error && <span className="text-crit-ink">{literal(arrival.error)}</span>}
      </div>
      <ul className="ml-2 @lg:ml-4">
        {steps.map((step, index) => !undrawn.has(step) && <Step key={`${String(index)} ${step.kind}`} step={step} />)}
        {more > 0 && <Branch>{t('live-subjects:trace.moreSubscribers', { count: more })}</Branch>}
        {steps.length === 0 && <Branch>{t('live-subjects:trace.deadEnd')}</Branch>}
      </ul>
    </div>
  );
}

function Step({ step }: { readonly step: TraceStep }) {
  const { t } = useTranslation();
  const { next } = step;
  return (
    <Branch>
      <TraceStepText step={step} />
      {next === 'missing' ? (
        <div
          data-testid="trace-missing"
          className="mt-1 inline-flex rounded-panel border border-dashed border-line-strong px-2 py-1"
        >
          <Status mark="unknown" word={t('live-subjects:trace.missing')} />
        </div>
      ) : (
        next !== null && (
          <div className="pt-1">
            <Stop stop={next} />
          </div>
        )
      )}
    </Branch>
  );
}

/** Draws the line from the server above: it runs on past each branch but the last. */
function Branch({ children }: { readonly children: ReactNode }) {
  return (
    <li className="relative border-l border-line-strong pt-2 pl-4 leading-6 last:border-transparent @lg:pl-6">
      <span aria-hidden className="absolute top-0 -left-px h-5 w-3 border-b border-l border-line-strong @lg:w-5" />
      {children}
    </li>
  );
}
