import * as v from 'valibot';
import type { ServerName } from '#domain/base/ids.ts';
import { err } from '#lib/result.ts';
import { useRequest } from '#state/engine/queries.ts';
import { searchChoice, usePageSearch } from '#state/use-page-search.ts';
import { formatClock } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { CodeBlock } from '#ui/code-block.tsx';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';

const requests = ['JSZ', 'VARZ'] as const;
const search = v.object({ raw: searchChoice(['', ...requests]) });

/** What a server reports, unprocessed. It is read on request, and stays as it is so that it can be searched. */
export function RawReplies({ server }: { readonly server: ServerName }) {
  const { t } = useTranslation();
  const [{ raw }, set] = usePageSearch(search);
  const { data, dataUpdatedAt, refetch } = useRequest('rawReply', raw === '' ? undefined : { server, request: raw }, {
    staleTime: Infinity,
  });
  const reply = data && (data.ok ? data.value : err('noResponse' as const));
  return (
    <Panel
      title={t('servers:raw.title')}
      right={
        <>
          {reply && <span className="type-small text-text-3">{formatClock(dataUpdatedAt)}</span>}
          {reply && (
            <Button size="small" look="quiet" onClick={() => void refetch()}>
              {t('servers:raw.again')}
            </Button>
          )}
          <Segmented
            label={t('servers:raw.title')}
            current={raw || null}
            options={requests.map((id) => ({ id, label: id }))}
            onChoose={(id) => set({ raw: id === raw ? '' : id })}
          />
        </>
      }
    >
      {reply?.ok ? (
        <CodeBlock text={reply.value} label={raw} copy={t('ui:copy')} copied={t('ui:copied')} />
      ) : (
        <p className="text-text-3">
          {t(reply ? `servers:raw.${reply.error}` : raw === '' ? 'servers:raw.closed' : 'ui:loading')}
        </p>
      )}
    </Panel>
  );
}
