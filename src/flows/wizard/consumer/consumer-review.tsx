import type { Command } from '../../../domain/actions/commands/command';
import { consumerName, streamPlace, type StreamKey } from '../../../domain/base/ids';
import type { ConsumerContext } from '../../../domain/config/consumer/context';
import { consumerChanges } from '../../../domain/config/consumer/diff';
import { effectiveConsumer } from '../../../domain/config/consumer/effective';
import { consumerFields, isPush, nameOfConsumer, type ConsumerConfig } from '../../../domain/config/consumer/fields';
import { defaults } from '../../../domain/config/schema/config';
import { changesBetween } from '../../../domain/config/schema/diff';
import type { UnknownField } from '../../../domain/config/schema/read';
import { useFlows } from '../../../state/flows';
import { useClusterKey } from '../../../state/use-page-search';
import { paths } from '../../../text/paths';
import { ButtonLink } from '../../../ui/button';
import { useTranslation } from '../../../ui/translate';
import { nameInWidth } from '../../../widgets/text-width';
import { Differences } from '../differences';
import { ExportsPanel } from '../exports-panel';
import { useFormFrame } from '../form/frame';
import { SendPanel } from '../send-panel';
import { UnknownFieldsNotice } from '../unknown-fields-notice';
import type { WizardProgress } from '../wizard-form';
import { consumerExports } from './consumer-exports';

interface ConsumerReviewProps {
  readonly stream: StreamKey;
  readonly config: ConsumerConfig;
  readonly unknown: readonly UnknownField[];
  readonly leaveOut: (() => void) | null;
  readonly context: ConsumerContext;
  readonly command: Command;
  readonly onProgress: (to: WizardProgress) => void;
}

/** Review step: the differences, the exports for other tools and the request. */
export function ConsumerReview(props: ConsumerReviewProps) {
  const { stream, config, unknown, leaveOut, context, command, onProgress } = props;
  const { t } = useTranslation();
  const { texts, problems } = useFormFrame();
  const { edited } = context;
  const cluster = useClusterKey();
  const place = streamPlace(stream);
  const consumer = consumerName(nameOfConsumer(config));
  const href = paths.consumer(cluster, place, consumer);
  const link = <ButtonLink href={href}>{t('wizard:consumer.open', { name: nameInWidth(consumer, 24) })}</ButtonLink>;
  const mayFetch = useFlows().ConsumerFetchScreen !== undefined && !isPush(config);
  const screen = mayFetch ? { href: paths.fetch(cluster, place, consumer), link } : { href };
  const isRefused = problems.some(({ severity }) => severity === 'error');
  const isNameless = consumer === '';
  const effective = (one: ConsumerConfig) => effectiveConsumer(one, context);
  const differences =
    edited === null
      ? changesBetween(consumerFields, defaults(consumerFields), config, () => ({ kind: 'free' }))
      : consumerChanges(effective(edited), effective(config));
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
        refusal={isRefused ? t('wizard:problems.fix') : isNameless ? t('wizard:consumer.nameless') : null}
        onProgress={onProgress}
        after={link}
        created={edited === null ? { stream, consumer, ...screen } : null}
      />
      <ExportsPanel
        exports={consumerExports(t, texts, place.name, config, unknown, edited !== null)}
        command={command}
      />
    </>
  );
}
