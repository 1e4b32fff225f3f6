import { Trash2 } from 'lucide-react';
import { useEffect, useRef, useState, type SyntheticEvent } from 'react';
import { maxSavedViews, maxViewName, placeOf, useSavedViews, viewHref } from '#state/stored/saved-views.ts';
import { literal } from '#text/literal.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Lists the saved views, and saves the current page as one. */
export function SavedViews({ cluster, onClose }: { readonly cluster: string; readonly onClose: () => void }) {
  const { t } = useTranslation();
  const { views, change } = useSavedViews();
  const form = useRef<HTMLFormElement>(null);
  const [typed, setTyped] = useState('');
  const name = typed.trim();
  const exists = views.some((view) => view.name === name);
  const isFull = !exists && views.length >= maxSavedViews;
  const full = isFull ? t('palette:views.full', { limit: maxSavedViews }) : undefined;
  const refused = change === null ? t('shell:waiting') : name === '' ? t('palette:views.needsName') : full;
  const save = (event: SyntheticEvent) => {
    event.preventDefault();
    if (refused !== undefined) return;
    change?.(name, placeOf(location.hash));
    setTyped('');
  };
  const remove = (view: string) => {
    change?.(view, null);
    focusName(form.current);
  };
  useEffect(() => focusName(form.current), []);
  return (
    <Dialog title={t('palette:views.title')} closeLabel={t('ui:close')} onClose={onClose} holdsText={name !== ''}>
      <form ref={form} onSubmit={save} className="flex flex-col items-start gap-2">
        <div className="w-full">
          <TextField
            label={t('palette:views.name')}
            hint={t('palette:views.hint')}
            error={full}
            value={typed}
            maxLength={maxViewName}
            autoComplete="off"
            onChange={({ target }) => setTyped(target.value)}
          />
        </div>
        <Button type="submit" refused={refused}>
          {t(exists ? 'palette:views.replace' : 'palette:views.save')}
        </Button>
      </form>
      <ul aria-live="polite" className="mt-4 divide-y divide-line border-t border-line empty:hidden">
        {views.map((view) => (
          <li key={view.name} className="flex items-center gap-2 py-1">
            <a href={viewHref(cluster, view)} onClick={onClose} className="min-w-0 flex-1 py-1">
              <span className="block text-text wrap-anywhere">{literal(view.name)}</span>
              <span className="type-mono block truncate text-text-3">{literal(view.place)}</span>
            </a>
            <IconButton
              label={t('palette:views.delete', { name: literal(view.name) })}
              onClick={() => remove(view.name)}
            >
              <Trash2 size={14} aria-hidden />
            </IconButton>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

function focusName(form: HTMLFormElement | null): void {
  form?.querySelector('input')?.focus();
}
