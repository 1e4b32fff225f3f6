import { useRouter, type RouterHistory } from '@tanstack/react-router';
import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import { consumerKey, type ConsumerName, type StreamKey } from '#domain/base/ids.ts';
import { useConsumer, useConsumers, useStream } from '#state/cluster/use-streams.ts';
import { useTellNextScreen } from '#state/next-screen.tsx';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** What a wizard creates, and the screen that shows it. */
export interface CreatedAsset {
  readonly stream: StreamKey;
  readonly consumer?: ConsumerName;
  readonly href: string;
  /** Offered next to the outcome on that screen. */
  readonly link?: ReactNode;
}

interface OpenCreatedProps {
  readonly created: CreatedAsset;
  readonly outcome: ReactNode;
}

/**
 * Goes to what was created and takes the outcome along. It waits until the model has the asset, because its screen would
 * say until then that it does not exist. Back then leads to the screen before the wizard.
 */
export function OpenCreated({ created: { stream, consumer, href, link }, outcome }: OpenCreatedProps) {
  const router: { readonly history: RouterHistory } = useRouter();
  const tell = useTellNextScreen();
  const hasStream = useStream(stream) != null;
  // Without a consumer, this has the stream polled.
  useConsumers(consumer === undefined ? stream : null);
  const { row } = useConsumer(consumer === undefined ? null : consumerKey(stream, consumer));
  const isListed = consumer === undefined ? hasStream : row !== undefined;
  const open = useEffectEvent(() => {
    tell(<CarriedOutcome link={link}>{outcome}</CarriedOutcome>);
    router.history.replace(href.slice(1));
  });
  useEffect(() => {
    if (isListed) open();
  }, [isListed]);
  return isListed ? null : outcome;
}

function CarriedOutcome({ link, children }: { readonly link: ReactNode; readonly children: ReactNode }) {
  const { t } = useTranslation();
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;
  return (
    <div className="flex flex-wrap items-center gap-2 px-3 pt-3 sm:px-5" data-testid="wizard-created">
      <div className="min-w-0 flex-1 basis-64">{children}</div>
      {link}
      <Button look="quiet" onClick={() => setClosed(true)}>
        {t('ui:close')}
      </Button>
    </div>
  );
}
