import { useMemo, type ReactNode } from 'react';
import type { Command } from '../../../domain/actions/commands/command';
import type { StreamKey } from '../../../domain/base/ids';
import { effectiveConsumer } from '../../../domain/config/consumer/effective';
import { consumerConfig, consumerFields, isPush, type ConsumerConfig } from '../../../domain/config/consumer/fields';
import { validateConsumer } from '../../../domain/config/consumer/validate';
import { locksOf } from '../../../domain/config/form/field-locks';
import type { StreamConfig } from '../../../domain/config/stream/fields';
import { useTranslation } from '../../../ui/translate';
import { shownProblems } from '../form/problems';
import type { WizardForm } from '../wizard-form';
import { WizardPage, type WizardScreenProps } from '../wizard-page';
import { consumerFormTexts } from './consumer-form-text';
import { ConsumerReview } from './consumer-review';
import { DeliveryPreviewPanel } from './delivery-preview';
import { useConsumerContext } from './use-consumer-context';

interface ConsumerWizardProps extends WizardScreenProps {
  readonly stream: StreamKey;
  /** As reported by the stream's leader. */
  readonly streamConfig: StreamConfig;
  readonly wizard: WizardForm<typeof consumerFields>;
  /** `null` when creating. */
  readonly edited: ConsumerConfig | null;
  /** Wraps the review step. */
  readonly around?: (review: ReactNode) => ReactNode;
  readonly commandOf: (config: string) => Command;
}

const plain = consumerConfig({ ackPolicy: 'explicit' });

/** Wizard for creating or editing a consumer. */
export function ConsumerWizard(props: ConsumerWizardProps) {
  const { stream, streamConfig, wizard, edited, around, commandOf, ...screen } = props;
  const { t } = useTranslation();
  const texts = useMemo(() => consumerFormTexts(t), [t]);
  const { context, gaps } = useConsumerContext(stream, streamConfig, edited);
  const { config, faults, isDone } = wizard;
  const problems = useMemo(
    () => (isDone ? [] : shownProblems(t, consumerFields, texts, faults, validateConsumer(config, context))),
    [t, texts, config, faults, context, isDone],
  );
  const locks = useMemo(() => locksOf(consumerFields, edited, context.version), [edited, context.version]);
  const { maxAckPending, maxRequestBatch } = effectiveConsumer(plain, context);
  const review = <ConsumerReview stream={stream} wizard={wizard} context={context} commandOf={commandOf} />;
  return (
    <WizardPage
      {...screen}
      wizard={wizard}
      frame={{
        fields: consumerFields,
        texts,
        problems,
        locks,
        version: context.version,
        filledIn: { maxAckPending, maxRequestBatch },
      }}
      essentials={essentialsOf(wizard.base)}
      gaps={gaps}
      review={around?.(review) ?? review}
      aside={<DeliveryPreviewPanel config={effectiveConsumer(config, context)} />}
    />
  );
}

/** Fields of the first page: enough for most consumers, plus those that this one started with. */
function essentialsOf(config: ConsumerConfig): readonly string[] {
  return [
    'durableName',
    ...(config.durableName === '' && config.name !== '' ? ['name'] : []),
    config.filterSubjects.length > 0 ? 'filterSubjects' : 'filterSubject',
    ...(isPush(config) ? ['deliverSubject', 'deliverGroup'] : []),
    'deliverPolicy',
    'ackPolicy',
    'optStartSeq',
    'optStartTime',
    'ackWait',
    'maxDeliver',
    ...(config.backoff.length > 0 ? ['backoff'] : []),
    'maxAckPending',
    'description',
  ];
}
