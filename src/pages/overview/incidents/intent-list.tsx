import { useState } from 'react';
import type { FindingIntent } from '#domain/cluster/diagnosis/intent.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useFlows } from '#state/flows.tsx';
import { useMay } from '#state/sign-in/use-person.ts';
import { intentTitle } from '#text/findings/finding-text.ts';
import { joinSentences } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { triageText } from '#widgets/findings/incident-text.ts';

/** All that is marked as intended, newest first, whether or not it is found at the moment. */
export function IntentList({ className }: { readonly className: string }) {
  const { t } = useTranslation();
  const { rows } = useRows('intents', useMay('watch:intents') ? {} : null);
  const [isOpen, setOpen] = useState(false);
  if (rows.length === 0) return null;
  return (
    <details className={className} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="type-section cursor-pointer px-3 py-1">
        {t('incidents:intended.list', { count: rows.length })}
      </summary>
      <p className="px-3 pb-2 text-text-2">
        {joinSentences([t('incidents:intended.effect'), t('incidents:triage.scope')])}
      </p>
      {isOpen && (
        <ul>
          {rows
            .toSorted((a, b) => b.at - a.at)
            .map((intent) => (
              <Row key={intent.id} intent={intent} />
            ))}
        </ul>
      )}
    </details>
  );
}

function Row({ intent }: { readonly intent: FindingIntent }) {
  const { t } = useTranslation();
  const { IntentButton } = useFlows();
  return (
    <li data-testid="intent" className="flex flex-wrap items-center gap-x-3 border-t border-line px-3 py-1.5">
      <span className="min-w-0 flex-1 basis-52 wrap-anywhere">
        {intentTitle(t, intent)}
        <span className="type-small block text-text-2">{triageText(t, intent)}</span>
      </span>
      {IntentButton !== undefined && <IntentButton request={{ withdraw: intent.id }} />}
    </li>
  );
}
