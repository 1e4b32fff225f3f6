import type { ExpectedAsset } from '#domain/actions/expected/rows.ts';
import { consumerKey } from '#domain/base/ids.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Dialog } from '#ui/dialog.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { goneText, kindOf, nameOf, stateMarks, valueText } from './expected-text.ts';

interface AssetDialogProps {
  readonly asset: ExpectedAsset;
  readonly isStale: boolean;
  readonly onClose: () => void;
}

/** One asset: how it differs from the list, and what can be done about that. */
export function AssetDialog({ asset, isStale, onClose }: AssetDialogProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { ExpectedAssetActions } = useFlows();
  const { stream, consumer, state, gone, changes, accountName } = asset;
  const thing: ClusterPart =
    consumer === null ? { kind: 'stream', stream } : { kind: 'consumer', consumer: consumerKey(stream, consumer) };
  const status = <Status mark={isStale ? 'unknown' : stateMarks[state]} word={t(`expected:state.${state}`)} />;
  return (
    <Dialog place="drawer" title={literal(nameOf(asset))} closeLabel={t('actions:close')} onClose={onClose}>
      <div className="flex flex-col gap-4" data-testid="expected-details" data-state={state}>
        <KeyValues
          items={[
            { label: t('streams:state'), value: status },
            { label: t('expected:column.kind'), value: t(`expected:kind.${kindOf(asset)}`) },
            { label: t('expected:column.account'), value: <Name text={accountName} /> },
          ]}
        />
        {gone !== null && <p className="wrap-anywhere">{goneText(t, gone)}</p>}
        {(state === 'retired' || state === 'unknown' || state === 'new') && (
          <p className="text-text-2">{t(`expected:meaning.${state}`)}</p>
        )}
        {changes.length > 0 && <Changes changes={changes} />}
        <p className="flex flex-wrap gap-x-4">
          {gone === null && (
            <a href={paths.subject(cluster, thing)} className="underline">
              {t('expected:open')}
            </a>
          )}
          <a href={paths.activityOf(cluster, thing)} className="underline">
            {t('activity:deleted.view')}
          </a>
        </p>
        {ExpectedAssetActions !== undefined && <ExpectedAssetActions key={asset.key} asset={asset} />}
      </div>
    </Dialog>
  );
}

function Changes({ changes }: Pick<ExpectedAsset, 'changes'>) {
  const { t } = useTranslation();
  return (
    <table className="w-full table-fixed text-left wrap-anywhere">
      <thead className="type-label text-text-3">
        <tr>
          <th className="w-2/5 pb-1">{t('expected:column.field')}</th>
          <th className="pb-1">{t('expected:column.saved')}</th>
          <th className="pb-1">{t('expected:column.now')}</th>
        </tr>
      </thead>
      <tbody>
        {changes.map(({ field, from, to }) => (
          <tr key={field} className="border-t border-line align-top">
            <td className="py-1 pr-2">
              <Name text={field} />
            </td>
            <td className="py-1 pr-2">{valueText(t, from)}</td>
            <td className="py-1 text-warn-ink">{valueText(t, to)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
