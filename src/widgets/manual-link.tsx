import { clsx } from 'clsx';
import { BookOpen } from 'lucide-react';
import { manualPath, type ManualSection } from '#text/manual.ts';
import { useTranslation } from '#ui/translate.ts';

/** The address of a file of the manual. `null` in a frame or on a wall, whose document names no manual. */
export function manualHref(path: string): string | null {
  const contents = document.querySelector<HTMLLinkElement>('link[rel="help"]');
  return contents && new URL(path, contents.href).href;
}

/** Opens a section of the manual beside the console, so that a plan or a form stays as it is. */
export function ManualLink({ section, className }: { readonly section: ManualSection; readonly className?: string }) {
  const { t } = useTranslation();
  const href = manualHref(manualPath(section));
  if (href === null) return null;
  return (
    <a
      href={href}
      target="_blank"
      className={clsx('inline-flex shrink-0 items-center gap-1.5 text-text-2 hover:text-text', className)}
    >
      <BookOpen size={14} aria-hidden />
      {t('ui:manual')}
    </a>
  );
}
