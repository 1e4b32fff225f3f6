import { useRef } from 'react';
import { useTranslation } from '#ui/translate.ts';

interface ResizeHandleProps {
  /** In px. `null` gives the column its default width again. */
  readonly onResize: (width: number | null) => void;
}

/** The right edge of a column's header, for a pointer. The header itself takes the keys. */
export function ResizeHandle({ onResize }: ResizeHandleProps) {
  const { t } = useTranslation();
  const origin = useRef(0);
  return (
    <span
      aria-hidden
      data-testid="resize-column"
      title={t('ui:table.resize')}
      className="absolute inset-y-0 right-0 w-2 cursor-col-resize touch-none border-line-strong select-none group-hover:border-r hover:border-r-2 hover:border-accent"
      onPointerDown={({ button, clientX, currentTarget, pointerId }) => {
        origin.current = clientX - (currentTarget.parentElement?.offsetWidth ?? 0);
        if (button === 0) currentTarget.setPointerCapture(pointerId);
      }}
      onPointerMove={({ clientX, currentTarget, pointerId }) => {
        if (currentTarget.hasPointerCapture(pointerId)) onResize(clientX - origin.current);
      }}
      onDoubleClick={() => onResize(null)}
    />
  );
}
