import type { StreamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { streamTemplates, type Template, type TemplateName } from '#domain/config/stream/templates.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Select } from '#ui/field.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { PastePanel } from '#flows/wizard/paste-panel.tsx';
import { TemplateCards } from '#flows/wizard/template-cards.tsx';
import type { InitialConfig } from '#flows/wizard/wizard-form.ts';

interface StreamStartProps {
  readonly account: string;
  readonly domain: string;
  /** A replica count that suits the cluster's size. */
  readonly replicas: number;
  /** The name and the subjects as typed. */
  readonly name: string;
  readonly subjects: StreamConfig['subjects'];
  readonly onStart: (beginning: InitialConfig<typeof streamFields>) => void;
}

/** Other ways to start: a template, a pasted configuration or an existing stream. */
export function StreamStart({ account, domain, replicas, name, subjects, onStart }: StreamStartProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  return (
    <>
      <TemplateCards
        cards={templateNames.map((id) => ({
          id,
          since: streamTemplates[id].since,
          name: t(`stream-fields:template.${id}`),
          help: t(`stream-fields:templateHelp.${id}`),
          onChoose: () => onStart({ config: filled(streamTemplates[id], name, subjects, replicas), unknown: [] }),
        }))}
      />
      <Panel title={t('bucket-fields:start')}>
        <div className="flex flex-wrap items-center gap-2">
          {(['keyValue', 'objects'] as const).map((kind) => (
            <ButtonLink key={kind} href={paths.createBucket(cluster, kind, { account, domain })}>
              {t(`bucket-fields:open.${kind}`)}
            </ButtonLink>
          ))}
          <span className="text-text-2">{t('bucket-fields:startHelp')}</span>
        </div>
      </Panel>
      <Duplicate account={account} domain={domain} />
      <PastePanel
        what="stream"
        nameOf={(config) => config.name}
        onUse={({ config, unknown }) => onStart({ config, unknown })}
      />
    </>
  );
}

const templateNames = Object.keys(streamTemplates).filter((id): id is TemplateName =>
  Object.hasOwn(streamTemplates, id),
);

/** Placeholder for a name that has not been typed yet. */
const blankName = 'NAME';

/** Fills a template with the typed name and subjects. Without a name, the fields derived from it stay empty. */
function filled(template: Template, typed: string, subjects: StreamConfig['subjects'], replicas: number): StreamConfig {
  const name = typed.trim();
  const config = template.make({ name: name === '' ? blankName : name, replicas, origins: [''] });
  const derived = name === '' ? [] : config.subjects;
  return { ...config, name, subjects: subjects.length > 0 && template.origins === 'none' ? subjects : derived };
}

/** Maximum streams in the list. Each stream's page also has its own duplicate button. */
const maxStreamsListed = 1_000;

/** Opens this wizard with the configuration of a stream from any account. */
function Duplicate({ account, domain }: { readonly account: string; readonly domain: string }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows } = useStreams();
  const hasOneAccount = useHasOneAccount();
  if (rows.length === 0) return null;
  return (
    <Panel title={t('wizard:start.duplicate')}>
      <Select
        label={t('wizard:start.duplicateFrom')}
        hint={t('wizard:start.duplicateHelp')}
        value=""
        options={[
          { value: '', label: t('wizard:start.duplicateChoose') },
          ...rows.slice(0, maxStreamsListed).map((stream) => ({
            value: String(stream.key),
            label: literal(hasOneAccount ? stream.name : `${stream.accountName} / ${stream.name}`),
          })),
        ]}
        onValue={(key) => {
          const stream = rows.find((row) => row.key === key);
          if (stream === undefined) return;
          location.hash = paths.createStream(cluster, {
            account,
            domain,
            step: 'essentials',
            from: stream.name,
            fromAccount: stream.account,
            fromDomain: stream.domain,
          });
        }}
      />
    </Panel>
  );
}
