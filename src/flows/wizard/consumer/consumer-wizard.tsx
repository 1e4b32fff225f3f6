import { useMemo, type ReactNode } from 'react';
import type { Command } from '../../../domain/actions/commands/command';
import type { StreamKey } from '../../../domain/base/ids';
import { effectiveConsumer } from '../../../domain/config/consumer/effective';
import { consumerConfig, consumerFields, isPush, type ConsumerConfig } from '../../../domain/config/consumer/fields';
import { validateConsumer } from '../../../domain/config/consumer/validate';
import { consumerSettings } from '../../../domain/config/consumer/wire';
import { locksOf } from '../../../domain/config/form/field-locks';
import { jsonText } from '../../../domain/config/schema/json-text';
import type { StreamConfig } from '../../../domain/config/stream/fields';
import { useTranslation } from '../../../ui/translate';
import { shownProblems } from '../form/problems';
import { createSteps, plainSteps, type WizardStep } from '../steps';
import type { WizardForm } from '../wizard-form';
import { WizardPage } from '../wizard-page';
import { consumerFormTexts } from './consumer-form-text';
import { ConsumerReview } from './consumer-review';
import { DeliveryPreviewPanel } from './delivery-preview';
import { useConsumerContext } from './use-consumer-context';

interface ConsumerWizardProps {
  readonly title: string;
  readonly lead: ReactNode;
  readonly stream: StreamKey;
  /** As reported by the stream's leader. */
  readonly streamConfig: StreamConfig;
  readonly wizard: WizardForm<typeof consumerFields>;
  /** `null` when creating. */
  readonly edited: ConsumerConfig | null;
  readonly step: WizardStep;
  readonly hrefOf: (step: WizardStep) => string;
  readonly onStep: (step: WizardStep) => void;
  /** The start step, if there is one. */
  readonly start?: ReactNode;
  readonly notice?: ReactNode;
  /** Wraps the review step. */
  readonly around?: (review: ReactNode) => ReactNode;
  readonly commandOf: (config: string) => Command;
}

const plain = consumerConfig({ ackPolicy: 'explicit' });

/** Wizard for creating or editing a consumer. */
export function ConsumerWizard(props: ConsumerWizardProps) {
  const { title, lead, stream, streamConfig, wizard, edited, step, hrefOf, onStep } = props;
  const { start = null, notice, around, commandOf } = props;
  const { t } = useTranslation();
  const texts = useMemo(() => consumerFormTexts(t), [t]);
  const { context, gaps } = useConsumerContext(stream, streamConfig, edited);
  const { config, faults, unknown, isDone } = wizard;
  const problems = useMemo(
    () => (isDone ? [] : shownProblems(t, consumerFields, texts, faults, validateConsumer(config, context))),
    [t, texts, config, faults, context, isDone],
  );
  const locks = useMemo(() => locksOf(consumerFields, edited, context.version), [edited, context.version]);
  const { maxAckPending, maxRequestBatch } = effectiveConsumer(plain, context);
  const review = (
    <ConsumerReview
      stream={stream}
      config={config}
      unknown={unknown}
      leaveOut={wizard.leaveOut}
      context={context}
      command={commandOf(jsonText(consumerSettings(config, unknown)))}
      onProgress={wizard.progress}
    />
  );
  return (
    <WizardPage
      title={title}
      lead={lead}
      steps={edited === null ? createSteps : plainSteps}
      step={step}
      hrefOf={hrefOf}
      onStep={onStep}
      wizard={wizard}
      notice={notice}
      frame={{
        fields: consumerFields,
        texts,
        problems,
        locks,
        version: context.version,
        isTouched: wizard.isTouched,
        filledIn: { maxAckPending, maxRequestBatch },
      }}
      essentials={essentialsOf(wizard.base)}
      gaps={gaps}
      start={start}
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
