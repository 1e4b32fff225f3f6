import type { ServerName } from '#domain/base/ids.ts';
import { selectionText } from '#domain/cluster/failure-impact/selection.ts';
import type { MetaGroup, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { joinFacts } from '#text/locale.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { barTone, describeImpactBar } from './bar-text.ts';
import { useFailureImpact } from './use-failure-impact.ts';

export interface FailureImpactBarProps {
  readonly servers: readonly ServerModel[];
  readonly metas: readonly MetaGroup[];
  /** Nothing is shown about streams until `loaded` is set. */
  readonly streams: { readonly rows: readonly StreamModel[]; readonly loaded: boolean };
  /** As parsed from the URL by `selectionOf`. */
  readonly chosen: readonly ServerName[];
  /** Link to the full failure impact, from `paths.whatIf`. */
  readonly href: string;
  readonly onClear: () => void;
}

/** Summarises in one line what would stop if the servers selected in a diagram failed, and links to the details. */
export function FailureImpactBar({ servers, metas, streams, chosen, href, onClear }: FailureImpactBarProps) {
  const { t } = useTranslation();
  const { consequence, asked, streamsKnown } = useFailureImpact(servers, metas, streams, chosen);
  const tone = barTone(consequence, streamsKnown);
  const [head, ...rest] = describeImpactBar(t, consequence, asked.length, streamsKnown);
  return (
    <div
      data-testid="consequence-bar"
      data-servers={selectionText(asked)}
      data-state={tone}
      data-stops={streamsKnown ? consequence.streams.stops.length : ''}
      className="flex flex-wrap items-center gap-x-3 gap-y-1 border-t border-line bg-raised px-3 py-1.5"
    >
      <p aria-live="polite" className="flex min-w-0 flex-1 basis-60 items-start gap-2 text-pretty">
        <Mark tone={tone} className="mt-1" label={t(`model:mark.${tone}`)} />
        <span>
          <span className="type-strong">{head}</span>
          {' · '}
          <span className={tone === 'ok' ? 'text-text-2' : toneText[tone]}>{joinFacts(rest)}</span>
        </span>
      </p>
      <span className="ml-auto flex gap-2">
        <Button size="small" look="quiet" onClick={onClear}>
          {t('what-if:clear')}
        </Button>
        <ButtonLink href={href} size="small">
          {t('what-if:bar.open')}
        </ButtonLink>
      </span>
    </div>
  );
}
