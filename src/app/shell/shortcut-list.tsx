import { withLabel } from '#text/locale.ts';
import { Dialog } from '#ui/dialog.tsx';
import { Kbd } from '#ui/kbd.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useScreens } from './use-screens.ts';

/** Lists the keyboard shortcuts. */
export function ShortcutList({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTranslation();
  const { destinations, nameOf } = useScreens();
  const rows: readonly (readonly [keys: readonly string[], text: string])[] = [
    ...destinations.map(
      ({ key, screen }) => [['g', key], withLabel(t('palette:shortcuts.go'), nameOf(screen))] as const,
    ),
    [['Ctrl', 'K'], t('palette:shortcuts.palette')],
    [['v'], t('palette:shortcuts.views')],
    [['/'], t('palette:shortcuts.filter')],
    [['j', 'k'], t('palette:shortcuts.rows')],
    [['Enter'], t('palette:shortcuts.open')],
    [['Home', 'End'], t('palette:shortcuts.ends')],
    [['Shift', '←', '→'], t('palette:shortcuts.resize')],
    [['Esc'], t('palette:shortcuts.close')],
    [['?'], t('palette:shortcuts.help')],
  ];
  return (
    <Dialog title={t('palette:shortcuts.title')} closeLabel={t('ui:close')} onClose={onClose}>
      <dl className="grid grid-cols-[auto_1fr] items-center gap-x-4 gap-y-2">
        {rows.map(([keys, text]) => (
          <div key={text} className="contents">
            <dt className="flex gap-1">
              {keys.map((key) => (
                <Kbd key={key}>{key}</Kbd>
              ))}
            </dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
