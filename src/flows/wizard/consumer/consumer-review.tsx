import type { Command } from '../../../domain/actions/commands/command';
import { consumerName, streamPlace, type StreamKey } from '../../../domain/base/ids';
import type { ConsumerContext } from '../../../domain/config/consumer/context';
import { consumerChanges } from '../../../domain/config/consumer/diff';
import { effectiveConsumer } from '../../../domain/config/consumer/effective';
import { consumerFields, isPush, nameOfConsumer, type ConsumerConfig } from '../../../domain/config/consumer/fields';
import { kubernetesConsumer } from '../../../domain/config/consumer/kubernetes';
import { natsConsumerAdd, natsConsumerEdit } from '../../../domain/config/consumer/nats-command';
import { terraformConsumer } from '../../../domain/config/consumer/terraform';
import { consumerSettings } from '../../../domain/config/consumer/wire';
import { defaults } from '../../../domain/config/schema/config';
import { changesBetween } from '../../../domain/config/schema/diff';
import { jsonText } from '../../../domain/config/schema/json-text';
import { isRefused } from '../../../domain/config/stream/validate';
import { useInContext } from '../../../state/cluster/use-in-context';
import { useFlows } from '../../../state/flows';
import { useClusterKey } from '../../../state/use-page-search';
import { paths } from '../../../text/paths';
import { ButtonLink } from '../../../ui/button';
import { useTranslation } from '../../../ui/translate';
import { nameInWidth } from '../../../widgets/text-width';
import { Differences } from '../differences';
import { ExportsPanel, withCaveats } from '../exports-panel';
import { useFormFrame } from '../form/frame';
import { SendPanel } from '../send-panel';
import { UnknownFieldsNotice } from '../unknown-fields-notice';
import type { WizardForm } from '../wizard-form';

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
      <Differences
        fields={consumerFields}
        texts={texts}
        against={edited === null ? 'defaults' : 'present'}
        differences={differences}
      />
      <UnknownFieldsNotice unknown={unknown} leaveOut={leaveOut} />
      <SendPanel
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
