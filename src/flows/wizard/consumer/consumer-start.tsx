import { nameOfConsumer, type ConsumerConfig, type consumerFields } from '#domain/config/consumer/fields.ts';
import { consumerTemplates, type ConsumerTemplateName } from '#domain/config/consumer/templates.ts';
import { useTranslation } from '#ui/translate.ts';
import { PastePanel } from '#flows/wizard/paste-panel.tsx';
import { TemplateCards } from '#flows/wizard/template-cards.tsx';
import type { InitialConfig } from '#flows/wizard/wizard-form.ts';

interface ConsumerStartProps {
  readonly typed: ConsumerConfig;
  readonly onStart: (beginning: InitialConfig<typeof consumerFields>) => void;
}

/** Other ways to start: a template, which keeps the name and the filter, or a pasted configuration. */
export function ConsumerStart({ typed, onStart }: ConsumerStartProps) {
  const { t } = useTranslation();
  return (
    <>
      <TemplateCards
        cards={templateNames.map((id) => ({
          id,
          since: consumerTemplates[id].since,
          name: t(`consumer-fields:template.${id}`),
          help: t(`consumer-fields:templateHelp.${id}`),
          // The durable name also serves as the name, so the user enters only one.
          onChoose: () =>
            onStart({
              config: {
                ...consumerTemplates[id].make(nameOfConsumer(typed)),
                name: '',
                filterSubject: typed.filterSubject,
              },
              unknown: [],
            }),
        }))}
      />
      <PastePanel
        what="consumer"
        nameOf={nameOfConsumer}
        onUse={({ config, unknown }) => onStart({ config, unknown })}
      />
    </>
  );
}

const templateNames = Object.keys(consumerTemplates).filter((id): id is ConsumerTemplateName =>
  Object.hasOwn(consumerTemplates, id),
);
