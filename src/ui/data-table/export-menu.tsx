import { use, useId, useState } from 'react';
import { Button } from '#ui/button.tsx';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { exportFormats, exportTable, type ExportFormat, type TableSnapshot } from './export.ts';
import { TableHostContext, TableOriginContext } from './table-context.ts';

interface ExportMenuProps<Row> {
  readonly table: Omit<TableSnapshot<Row>, 'cluster'>;
  readonly onSaved: () => void;
}

/** Says what a file will contain, and saves it. */
export function ExportMenu<Row>({ table, onSaved }: ExportMenuProps<Row>) {
  const { t } = useTranslation();
  const note = useId();
  const origin = use(TableOriginContext);
  const isStale = origin.isStale || table.isStale;
  const isPartial = use(TableHostContext).isPartial || table.isPartial;
  const [isWriting, setWriting] = useState(false);
  const save = async (format: ExportFormat) => {
    setWriting(true);
    const { content, name } = await exportTable(
      { ...table, cluster: origin.cluster, isPartial, isStale },
      format,
      currentTime(),
    ).finally(() => setWriting(false));
    saveFile(content, name);
    onSaved();
  };
  return (
    <div className="flex flex-col gap-2 p-2">
      <div id={note} className="flex flex-col gap-1">
        <p>{t('ui:table.contents', { count: table.rows.length })}</p>
        {isPartial && <p className="type-small text-warn-ink">{t('ui:table.partial')}</p>}
        {isStale && <p className="type-small text-warn-ink">{t('ui:table.stale')}</p>}
      </div>
      <div className="grid grid-cols-2 gap-2">
        {exportFormats.map((format) => (
          <Button
            key={format}
            aria-describedby={note}
            refused={isWriting ? t('ui:table.writing') : undefined}
            onClick={() => void save(format)}
          >
            {t(`ui:table.${format}`)}
          </Button>
        ))}
      </div>
    </div>
  );
}
