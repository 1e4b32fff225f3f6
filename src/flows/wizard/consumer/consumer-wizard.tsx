import { useMemo, type ReactNode } from 'react';
import type { Command } from '#domain/actions/commands/command.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { effectiveConsumer } from '#domain/config/consumer/effective.ts';
import { consumerConfig, consumerFields, isPush, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { validateConsumer } from '#domain/config/consumer/validate.ts';
import { locksOf } from '#domain/config/form/field-locks.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { useTranslation } from '#ui/translate.ts';
import { commaProblems } from '#flows/wizard/form/comma-problems.ts';
import { shownProblems } from '#flows/wizard/form/problems.ts';
import type { WizardForm } from '#flows/wizard/wizard-form.ts';
import { WizardPage, type WizardScreenProps } from '#flows/wizard/wizard-page.tsx';
import { consumerFormTexts } from './consumer-form-text.ts';
import { ConsumerReview } from './consumer-review.tsx';
import { DeliveryPreviewPanel } from './delivery-preview.tsx';
import { useConsumerContext } from './use-consumer-context.ts';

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
  const { config, base, faults, isDone } = wizard;
  const problems = useMemo(
    () =>
      isDone
        ? []
        : [
            ...commaProblems(t, consumerFields, texts, { config, base }),
            ...shownProblems(t, consumerFields, texts, faults, validateConsumer(config, context)),
          ],
    [t, texts, config, base, faults, context, isDone],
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
