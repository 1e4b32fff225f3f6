import type { Command } from '../../../domain/actions/commands/command';
import type { StreamKey } from '../../../domain/base/ids';
import { removingFields } from '../../../domain/config/removal/removal';
import { defaults } from '../../../domain/config/schema/config';
import { changesBetween } from '../../../domain/config/schema/diff';
import { jsonText } from '../../../domain/config/schema/json-text';
import type { UnknownField } from '../../../domain/config/schema/read';
import { streamChanges } from '../../../domain/config/stream/diff';
import { effectiveIn, normalizeForTools } from '../../../domain/config/stream/effective';
import { streamFields, type StreamConfig } from '../../../domain/config/stream/fields';
import { kubernetesStream } from '../../../domain/config/stream/kubernetes';
import { natsStreamAdd, natsStreamEdit } from '../../../domain/config/stream/nats-command';
import { terraformStream } from '../../../domain/config/stream/terraform';
import { isRefused } from '../../../domain/config/stream/validate';
import { streamRequest } from '../../../domain/config/stream/wire';
import { useInContext } from '../../../state/cluster/use-in-context';
import { ButtonLink } from '../../../ui/button';
import { useTranslation } from '../../../ui/translate';
import { nameInWidth } from '../../../widgets/text-width';
import { Differences } from '../differences';
import { ExportsPanel, withCaveats } from '../exports-panel';
import { useFormFrame } from '../form/frame';
import { SendPanel } from '../send-panel';
import { UnknownFieldsNotice } from '../unknown-fields-notice';
import type { WizardProgress } from '../wizard-form';
import { ExportRisk } from './export-risk';
import { streamFormTexts } from './stream-form-text';
import type { KnownContext } from './use-stream-context';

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
      <Differences
        fields={streamFields}
        texts={texts}
        against={edited === null ? 'defaults' : 'present'}
        differences={differences}
      />
      <UnknownFieldsNotice unknown={unknown} leaveOut={leaveOut} />
      <SendPanel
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
