import { useMemo, type ReactNode } from 'react';
import type { Command } from '#domain/actions/commands/command.ts';
import { streamKey, streamName, type AccountId, type DomainName } from '#domain/base/ids.ts';
import { locksOf } from '#domain/config/form/field-locks.ts';
import { effectiveIn } from '#domain/config/stream/effective.ts';
import { streamConfig, streamFields, type StreamConfig } from '#domain/config/stream/fields.ts';
import { useTranslation } from '#ui/translate.ts';
import { commaProblems } from '#flows/wizard/form/comma-problems.ts';
import type { WizardForm } from '#flows/wizard/wizard-form.ts';
import { WizardPage, type WizardScreenProps } from '#flows/wizard/wizard-page.tsx';
import { Estimates, type EstimatesProps } from './estimates.tsx';
import { PlacementPreview } from './placement-preview.tsx';
import { checkStream, essentialsOf } from './stream-check.ts';
import { streamFormTexts } from './stream-form-text.ts';
import { StreamReview } from './stream-review.tsx';
import { upstreamSuggestions } from './upstream-suggestions.ts';
import type { KnownContext } from './use-stream-context.ts';
import { streamActionHref } from '#state/actions/asset-actions.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { useClusterKey } from '#state/use-page-search.ts';

/** An update cannot change these, or not to every value. */
const convertible = ['name', 'storage', 'retention'];

interface StreamWizardProps extends WizardScreenProps {
  readonly account: AccountId;
  readonly domain: DomainName;
  readonly wizard: WizardForm<typeof streamFields>;
  readonly known: KnownContext;
  readonly traffic?: EstimatesProps['traffic'];
  /** Wraps the review step. */
  readonly around?: (review: ReactNode) => ReactNode;
  readonly commandOf: (config: string) => Command;
  readonly streamHref: (config: StreamConfig) => string;
}

const plain = streamConfig({ name: 'S' });

/** Wizard for creating or editing a stream. */
export function StreamWizard(props: StreamWizardProps) {
  const { account, domain, wizard, known, around, commandOf, streamHref, traffic, ...screen } = props;
  const { t } = useTranslation();
  const texts = useMemo(() => streamFormTexts(t), [t]);
  const { config, base, faults, unknown, isDone } = wizard;
  const { context } = known;
  const { edited } = context;
  const problems = useMemo(
    () =>
      isDone
        ? []
        : [...commaProblems(t, streamFields, texts, { config, base }), ...checkStream(t, texts, config, faults, known)],
    [t, texts, config, base, faults, known, isDone],
  );
  const locks = useMemo(
    () => locksOf(streamFields, edited?.config ?? null, context.version),
    [edited, context.version],
  );
  const cluster = useClusterKey();
  const conversion =
    useMay('startHandover') && edited
      ? {
          href: streamActionHref(cluster, { domain, account, name: streamName(edited.config.name) }, 'convert'),
          fields: convertible,
        }
      : undefined;
  const review = (
    <StreamReview
      config={config}
      unknown={unknown}
      leaveOut={wizard.leaveOut}
      known={known}
      commandOf={commandOf}
      onProgress={wizard.progress}
      href={streamHref(config)}
      stream={streamKey(domain, account, streamName(config.name))}
    />
  );
  return (
    <WizardPage
      {...screen}
      wizard={wizard}
      frame={{
        fields: streamFields,
        texts,
        problems,
        locks,
        conversion,
        version: context.version,
        filledIn: { duplicateWindow: effectiveIn(context, plain).duplicateWindow },
        suggestions: (path) => upstreamSuggestions(path, config, context),
      }}
      essentials={essentialsOf(wizard.base)}
      gaps={known.gaps}
      review={around?.(review) ?? review}
      aside={
        <>
          <PlacementPreview config={config} context={context} />
          <Estimates config={config} context={context} traffic={traffic} />
        </>
      }
    />
  );
}
