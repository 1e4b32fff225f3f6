import type { FoundSystem } from '#domain/streaming/system/system.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FoundSystems } from './found-systems.tsx';

/** The service connects only to what it was started with, so a page can only say how. */
export function ServiceSetup({ found }: { readonly found: readonly FoundSystem[] }) {
  const { t } = useTranslation();
  // Any client can make up an id, and this text is meant for a shell.
  const id = found.map(({ clusterId }) => clusterId).find((one) => /^\w[\w-]*$/u.test(one));
  const flags = [
    '--streaming-context stan',
    '--streaming-monitor http://stan-0:8222,http://stan-1:8222',
    ...(id === undefined ? [] : [`--streaming-cluster ${id}`]),
  ];
  return (
    <Panel title={t('streaming:form.title')} className="max-w-2xl">
      <div className="flex flex-col gap-3 text-text-2">
        <FoundSystems found={found} />
        <p>{t('streaming:setup.restart')}</p>
        <CodeBlock
          text={flags.join(' \\\n')}
          label={t('streaming:setup.flags')}
          copy={t('ui:copy')}
          copied={t('ui:copied')}
        />
        <p>{t('streaming:setup.explanation')}</p>
      </div>
    </Panel>
  );
}
