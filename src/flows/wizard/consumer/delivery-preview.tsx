import { clsx } from 'clsx';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { previewDeliveries, redeliverySchedule, type ExampleDelivery } from '#domain/config/form/delivery-preview.ts';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { describeDuration } from '#flows/wizard/form/read-back.ts';

/**
 * Previews what a consumer would deliver from a small example stream, and what happens to an unacknowledged message.
 */
export function DeliveryPreviewPanel({ config }: { readonly config: ConsumerConfig }) {
  const { t } = useTranslation();
  const fates = previewDeliveries(config);
  return (
    <Panel title={t('consumer-fields:preview.title')}>
      <div className="flex flex-col gap-3">
        <ol aria-label={t('consumer-fields:preview.label')} className="grid grid-cols-10 gap-0.5">
          {fates.map((fate) => (
            <Cell key={fate.example.sequence} fate={fate} />
          ))}
        </ol>
        <div aria-hidden className="type-small -mt-2 grid grid-cols-10 gap-0.5 text-text-3">
          <span className="col-span-8 border-t border-line pt-0.5">{t('consumer-fields:preview.first')}</span>
          <span className="col-span-2 border-t border-line pt-0.5">{t('consumer-fields:preview.later')}</span>
        </div>
        <p className="type-small text-text-3">{t('consumer-fields:preview.note')}</p>
        <Acks config={config} />
      </div>
    </Panel>
  );
}

/** One message: its subject above, its position in the delivery order below. */
function Cell({ fate }: { readonly fate: ExampleDelivery }) {
  const { t } = useTranslation();
  const { example, order } = fate;
  return (
    <li
      title={describeDelivery(t, fate)}
      className={clsx(
        'flex flex-col items-center rounded-control border py-0.5',
        order === null ? 'border-line text-text-3' : 'border-accent bg-accent-tint text-text',
        example.isLater && 'border-dashed',
      )}
    >
      <span aria-hidden className="type-mono">
        {example.subject}
      </span>
      <span aria-hidden className="type-mono">
        {order ?? '·'}
      </span>
      <span className="sr-only">{describeDelivery(t, fate)}</span>
    </li>
  );
}

function describeDelivery(t: Translate, { example, order, why }: ExampleDelivery): string {
  const values = { sequence: example.sequence, subject: example.subject, number: order ?? 0 };
  return t(`consumer-fields:preview.fate.${why}`, values);
}

function Acks({ config }: { readonly config: ConsumerConfig }) {
  const { t } = useTranslation();
  const { ackPolicy } = config;
  const { again, ends, every } = redeliverySchedule(config);
  const isTried = ackPolicy === 'explicit' || ackPolicy === 'all';
  return (
    <div className="flex flex-col gap-1">
      <h3 className="type-label text-text-3">{t('consumer-fields:preview.acks')}</h3>
      <p className="text-text-2">{t(`consumer-fields:preview.ack.${ackPolicy}`)}</p>
      {isTried && (
        <ol className="flex flex-wrap gap-x-2 gap-y-1">
          <li className="rounded-control border border-line px-1.5">{t('consumer-fields:preview.firstAttempt')}</li>
          {again.map((wait, index) => (
            <li key={index} className="rounded-control border border-line px-1.5">
              {t('consumer-fields:preview.attempt', { number: index + 2, wait: describeDuration(wait) })}
            </li>
          ))}
          <li className="text-text-2">
            {ends
              ? t('consumer-fields:preview.stops')
              : t('consumer-fields:preview.repeats', { wait: describeDuration(every) })}
          </li>
        </ol>
      )}
    </div>
  );
}
