import { Columns3, Download } from 'lucide-react';
import { use, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { PopoverButton } from '../popover-button';
import { useTranslation } from '../translate';
import { TableHostContext } from './table-context';

interface TableToolsProps {
  /** The table's accessible name. */
  readonly label?: string;
  readonly columnMenu?: () => ReactNode;
  readonly exportMenu?: (close: () => void) => ReactNode;
}

/** The Columns and Export buttons, in the head of the nearest page, panel or dialog. Disabled without their menus. */
export function TableTools({ label = '', columnMenu, exportMenu }: TableToolsProps) {
  const { t } = useTranslation();
  const { slot, isCompact } = use(TableHostContext);
  if (slot === null) return null;
  const shared = { description: label, isCompact };
  return createPortal(
    <>
      <PopoverButton {...shared} label={t('ui:table.columns')} icon={<Columns3 size={14} aria-hidden />}>
        {columnMenu}
      </PopoverButton>
      <PopoverButton {...shared} label={t('ui:table.export')} icon={<Download size={14} aria-hidden />}>
        {exportMenu}
      </PopoverButton>
    </>,
    slot,
  );
}
