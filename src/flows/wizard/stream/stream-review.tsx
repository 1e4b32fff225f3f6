import type { Command } from '#domain/actions/commands/command.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { removingFields } from '#domain/config/removal/removal.ts';
import { defaults } from '#domain/config/schema/config.ts';
import { changesBetween } from '#domain/config/schema/diff.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { UnknownField } from '#domain/config/schema/read.ts';
import { streamChanges } from '#domain/config/stream/diff.ts';
import { effectiveIn, normalizeForTools } from '#domain/config/stream/effective.ts';
import { streamFields, type StreamConfig } from '#domain/config/stream/fields.ts';
import { kubernetesStream } from '#domain/config/stream/kubernetes.ts';
import { natsStreamAdd, natsStreamEdit } from '#domain/config/stream/nats-command.ts';
import { terraformStream } from '#domain/config/stream/terraform.ts';
import { isRefused } from '#domain/config/stream/validate.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { Differences } from '#flows/wizard/differences.tsx';
import { ExportsPanel, withCaveats } from '#flows/wizard/exports-panel.tsx';
import { useFormFrame } from '#flows/wizard/form/frame.tsx';
import { SendPanel } from '#flows/wizard/send-panel.tsx';
import { UnknownFieldsNotice } from '#flows/wizard/unknown-fields-notice.tsx';
import type { WizardProgress } from '#flows/wizard/wizard-form.ts';
import { ExportRisk } from './export-risk.tsx';
import { streamFormTexts } from './stream-form-text.ts';
import type { KnownContext } from './use-stream-context.ts';

interface StreamReviewProps {
  readonly config: StreamConfig;
  readonly unknown: readonly UnknownField[];
  readonly leaveOut: (() => void) | null;
  readonly known: KnownContext;
  /** Builds the command from the configuration as it will be sent. */
  readonly commandOf: (config: string) => Command;
  readonly onProgress: (to: WizardProgress) => void;
  /** The URL of the existing or future stream. */
  readonly href: string;
  readonly stream: StreamKey;
}

/** Review step: the differences, the exports for other tools and the request. */
export function StreamReview({
  config,
  unknown,
  leaveOut,
  known,
  commandOf,
  onProgress,
  href,
  stream,
}: StreamReviewProps) {
  const { t } = useTranslation();
  const inContext = useInContext();
  const { problems } = useFormFrame();
  // The form may be that of a bucket, whose fields are not these.
  const texts = streamFormTexts(t);
  const { edited, version } = known.context;
  const effective = (one: StreamConfig) => effectiveIn(known.context, one);
  const edit = edited && { before: effective(edited.config), after: effective(config), versions: known.versions };
  const differences =
    edit === null
      ? changesBetween(streamFields, defaults(streamFields), config, () => ({ kind: 'free' }))
      : streamChanges(edit.before, edit.after, version, removingFields(edit, edited?.stored ?? null));
  const command = commandOf(jsonText(streamRequest(config, unknown)));
  const exports = withCaveats(t, texts, {
    cli: edited === null ? natsStreamAdd(config) : { text: natsStreamEdit(config), byFile: [] },
    json: jsonText(streamRequest(normalizeForTools(config), unknown)),
    kubernetes: kubernetesStream(config),
    terraform: terraformStream(config),
  });
  return (
    <>
      <UnknownFieldsNotice unknown={unknown} leaveOut={leaveOut} />
      <SendPanel
        differences={
          <Differences
            fields={streamFields}
            texts={texts}
            against={edited === null ? 'defaults' : 'present'}
            differences={differences}
          />
        }
        command={command}
        refusal={isRefused(problems) ? t('wizard:problems.fix') : null}
        onProgress={onProgress}
        created={edited === null ? { stream, href } : null}
        after={
          <ButtonLink href={href} look="primary">
            {t('wizard:stream.open', { name: nameInWidth(config.name, 40) })}
          </ButtonLink>
        }
      />
      <ExportsPanel
        inContext={inContext}
        exports={exports}
        command={command}
        warning={
          edited !== null && (
            <ExportRisk
              stream={stream}
              changes={differences.map(({ field, after }) => ({ field: streamFields[field].wire, after }))}
              replicas={Number(config.replicas)}
            />
          )
        }
      />
    </>
  );
}
