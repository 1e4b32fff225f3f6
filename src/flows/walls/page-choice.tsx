import { ArrowUp } from 'lucide-react';
import { useState } from 'react';
import { withLabel } from '#text/locale.ts';
import { IconButton } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { wallPages, type WallPage, type WallSettings } from '#widgets/wall/wall-settings.ts';

interface PageChoiceProps {
  readonly pages: WallSettings['pages'];
  readonly onPages: (pages: WallSettings['pages']) => void;
}

/** Chooses pages and their order. A page that is left out keeps its place, so that no row moves under the pointer. */
export function PageChoice({ pages, onPages }: PageChoiceProps) {
  const { t } = useTranslation();
  const [order, setOrder] = useState<readonly WallPage[]>(() => [...new Set([...pages, ...wallPages])]);
  const choose = (all: readonly WallPage[], isChosen: (page: WallPage) => boolean) => {
    const [first, ...rest] = all.filter(isChosen);
    setOrder(all);
    if (first !== undefined) onPages([first, ...rest]);
  };
  const toggle = (page: WallPage) => choose(order, (one) => pages.includes(one) !== (one === page));
  const moveUp = (page: WallPage, index: number) =>
    choose(order.toSpliced(index, 1).toSpliced(index - 1, 0, page), (one) => pages.includes(one));
  return (
    <fieldset className="min-w-0">
      <legend className="type-label pb-1 text-text-3">{t('walls:setup.pages')}</legend>
      <ol>
        {order.map((page, index) => (
          <li key={page} className="flex items-center">
            <label className="flex grow items-center gap-2 self-stretch">
              <input
                type="checkbox"
                className="accent-accent"
                checked={pages.includes(page)}
                disabled={pages.length === 1 && pages[0] === page}
                onChange={() => toggle(page)}
              />
              {t(`wall:page.${page}`)}
            </label>
            <IconButton
              label={withLabel(t('walls:setup.moveUp'), t(`wall:page.${page}`))}
              disabled={index === 0}
              onClick={() => moveUp(page, index)}
            >
              <ArrowUp size={14} aria-hidden />
            </IconButton>
          </li>
        ))}
      </ol>
    </fieldset>
  );
}
