import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { supportsRelease, type SinceRelease } from '#domain/base/version.ts';
import { useFormFrame } from './form/frame.tsx';

/** A template as offered to the user. */
export interface TemplateCard {
  readonly id: string;
  readonly since: SinceRelease;
  readonly name: string;
  /** One line on when to use it. */
  readonly help: string;
  readonly onChoose: () => void;
}

/** Lists proven templates and marks those that need newer servers. */
export function TemplateCards({ cards }: { readonly cards: readonly TemplateCard[] }) {
  const { version } = useFormFrame();
  const { t } = useTranslation();
  return (
    <Panel title={t('wizard:start.templates')}>
      <ul className="grid gap-2 @lg:grid-cols-2 @3xl:grid-cols-3">
        {cards.map(({ id, since, name, help, onChoose }) => {
          const isKnown = supportsRelease(version, since);
          return (
            <li key={id} className="flex">
              <button
                type="button"
                data-testid="wizard-template"
                data-template={id}
                className="flex w-full flex-col items-start gap-0.5 rounded-control border border-line-strong px-3 py-2 text-left hover:bg-raised aria-disabled:border-line aria-disabled:text-text-3 aria-disabled:hover:bg-transparent"
                {...(isKnown ? {} : { 'aria-disabled': true })}
                onClick={isKnown ? onChoose : undefined}
              >
                <span className="type-strong">{name}</span>
                <span className="type-small text-text-2">{help}</span>
                {!isKnown && <span className="type-small text-warn-ink">{t('wizard:since', { since })}</span>}
              </button>
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}
