import type { Command } from '#domain/actions/commands/command.ts';
import { consumerName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ConsumerContext } from '#domain/config/consumer/context.ts';
import { consumerChanges } from '#domain/config/consumer/diff.ts';
import { effectiveConsumer } from '#domain/config/consumer/effective.ts';
import { consumerFields, isPush, nameOfConsumer, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { kubernetesConsumer } from '#domain/config/consumer/kubernetes.ts';
import { natsConsumerAdd, natsConsumerEdit } from '#domain/config/consumer/nats-command.ts';
import { terraformConsumer } from '#domain/config/consumer/terraform.ts';
import { consumerSettings } from '#domain/config/consumer/wire.ts';
import { defaults } from '#domain/config/schema/config.ts';
import { changesBetween } from '#domain/config/schema/diff.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { isRefused } from '#domain/config/stream/validate.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { Differences } from '#flows/wizard/differences.tsx';
import { ExportsPanel, withCaveats } from '#flows/wizard/exports-panel.tsx';
import { useFormFrame } from '#flows/wizard/form/frame.tsx';
import { SendPanel } from '#flows/wizard/send-panel.tsx';
import { UnknownFieldsNotice } from '#flows/wizard/unknown-fields-notice.tsx';
import type { WizardForm } from '#flows/wizard/wizard-form.ts';

interface ConsumerReviewProps {
  readonly stream: StreamKey;
  readonly wizard: WizardForm<typeof consumerFields>;
  readonly context: ConsumerContext;
  readonly commandOf: (config: string) => Command;
}

/** Review step: the differences, the exports for other tools and the request. */
export function ConsumerReview({ stream, wizard, context, commandOf }: ConsumerReviewProps) {
  const { config, unknown, leaveOut } = wizard;
  const json = jsonText(consumerSettings(config, unknown));
  const command = commandOf(json);
  const { t } = useTranslation();
  const inContext = useInContext();
  const { texts, problems } = useFormFrame();
  const { edited } = context;
  const cluster = useClusterKey();
  const place = streamPlace(stream);
  const consumer = consumerName(nameOfConsumer(config));
  const href = paths.consumer(cluster, place, consumer);
  const link = <ButtonLink href={href}>{t('wizard:consumer.open', { name: nameInWidth(consumer, 24) })}</ButtonLink>;
  const mayFetch = useFlows().ConsumerFetchScreen !== undefined && !isPush(config);
  const screen = mayFetch ? { href: paths.fetch(cluster, place, consumer), link } : { href };
  const isNameless = consumer === '';
  const effective = (one: ConsumerConfig) => effectiveConsumer(one, context);
  const differences =
    edited === null
      ? changesBetween(consumerFields, defaults(consumerFields), config, () => ({ kind: 'free' }))
      : consumerChanges(effective(edited), effective(config));
  const exports = withCaveats(t, texts, {
    cli:
      edited === null
        ? natsConsumerAdd(place.name, config)
        : { text: natsConsumerEdit(place.name, config), byFile: [] },
    json,
    kubernetes: kubernetesConsumer(place.name, config),
    terraform: terraformConsumer(place.name, config),
  });
  return (
    <>
      <UnknownFieldsNotice unknown={unknown} leaveOut={leaveOut} />
      <SendPanel
        differences={
          <Differences
            fields={consumerFields}
            texts={texts}
            against={edited === null ? 'defaults' : 'present'}
            differences={differences}
          />
        }
        command={command}
        refusal={isRefused(problems) ? t('wizard:problems.fix') : isNameless ? t('wizard:consumer.nameless') : null}
        onProgress={wizard.progress}
        after={link}
        created={edited === null ? { stream, consumer, ...screen } : null}
      />
      <ExportsPanel exports={exports} command={command} inContext={inContext} />
    </>
  );
}
