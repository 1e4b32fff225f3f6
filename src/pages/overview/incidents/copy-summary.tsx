import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useFrame } from '#state/frame.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { incidentMarkdown } from '#widgets/findings/incident-markdown.ts';
import { useIsProviders } from './use-is-providers.ts';

/** Copies an incident as Markdown. Without clipboard access (plain HTTP, most frames), it shows the text, selected. */
export function CopySummary({ incident, isLive }: { readonly incident: Incident; readonly isLive: boolean }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const cluster = useCluster()?.name ?? key;
  const isFrame = useFrame() !== null;
  const hasSteps = !useIsProviders(incident);
  const [isCopied, setCopied] = useState(false);
  const [shown, setShown] = useState<string | null>(null);
  const copy = async () => {
    // Without the document's query, which may let a wall in.
    const url = isFrame ? null : location.origin + location.pathname + paths.overview(key, { incident: incident.id });
    const text = incidentMarkdown(t, incident, { cluster, now: currentTime(), isLive, url, hasSteps });
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
    } catch {
      setShown(text);
    }
  };
  return (
    <>
      <Button onClick={() => void copy()} onBlur={() => setCopied(false)}>
        {isCopied ? <Check size={14} aria-hidden /> : <Copy size={14} aria-hidden />}
        {t('incidents:summary.copy')}
      </Button>
      <span aria-live="polite" className="sr-only">
        {isCopied ? t('ui:copied') : ''}
      </span>
      {shown !== null && (
        <textarea
          key={shown}
          ref={selectAll}
          readOnly
          rows={5}
          value={shown}
          aria-label={t('incidents:summary.label')}
          className="type-mono order-last w-full rounded-control border border-line bg-canvas p-2"
        />
      )}
    </>
  );
}

function selectAll(field: HTMLTextAreaElement | null): void {
  field?.focus();
  field?.select();
}
