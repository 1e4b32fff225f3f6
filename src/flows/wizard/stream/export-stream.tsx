import { useState } from 'react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { withDomainOption } from '#domain/base/shell.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { normalizeForTools } from '#domain/config/stream/effective.ts';
import { kubernetesStream } from '#domain/config/stream/kubernetes.ts';
import { natsStreamAdd } from '#domain/config/stream/nats-command.ts';
import { terraformStream } from '#domain/config/stream/terraform.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { literal } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Exported, forms, withCaveats } from '#flows/wizard/exports-panel.tsx';
import { pathsText } from '#flows/wizard/import-fault-text.ts';
import { UnreadNotice } from '#flows/wizard/unread-notice.tsx';
import { streamFormTexts } from './stream-form-text.ts';

/** Shows a stream's present settings in the formats of other tools. They are read only once they are wanted. */
export function ExportStream({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button size="small" onClick={() => setOpen(true)}>
        {t('exports:open')}
      </Button>
      {isOpen && (
        <Dialog
          title={withLabel(t('exports:title'), literal(streamPlace(stream).name))}
          closeLabel={t('ui:close')}
          onClose={() => setOpen(false)}
          place="drawer"
        >
          <Exports stream={stream} />
        </Dialog>
      )}
    </>
  );
}

function Exports({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const inContext = useInContext();
  const [form, setForm] = useState<(typeof forms)[number]>('cli');
  const { account, domain } = streamPlace(stream);
  const result = useAccountQuery('streamConfig', { stream });
  if (result === null) return <Skeleton label={t('ui:loading')} lines={8} />;
  if (!result.ok) return <UnreadNotice failure={result.error} account={account} />;
  const { config, unknown } = result.value;
  const cli = natsStreamAdd(config);
  const exports = withCaveats(t, streamFormTexts(t), {
    cli: { ...cli, text: inContext(withDomainOption(domain, cli.text), account) },
    json: jsonText(streamRequest(normalizeForTools(config), unknown)),
    kubernetes: kubernetesStream(config),
    terraform: terraformStream(config),
  });
  return (
    <div className="flex flex-col gap-2">
      <Segmented
        label={t('exports:copyAs')}
        current={form}
        options={forms.map((id) => ({ id, label: t(`exports:form.${id}`) }))}
        onChoose={setForm}
      />
      {form !== 'json' && unknown.length > 0 && (
        <p className="text-warn-ink">{t('exports:missing', { fields: pathsText(unknown) })}</p>
      )}
      <Exported label={t(`exports:form.${form}`)} {...exports[form]} />
    </div>
  );
}
