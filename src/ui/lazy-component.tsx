import { lazy, Suspense, type ComponentType, type ReactNode } from 'react';
import { useTranslation } from './translate.ts';

/**
 * Wraps a part of a page so that its code loads on first render. That can be hours after the page was opened, when its
 * web server is down or has a newer version. The part then says so, and the rest of the page stays.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  placeholder?: ReactNode,
): ComponentType<Props> {
  const Loaded = lazy<ComponentType<Props>>(async () => {
    // Requests that start in the middle of a render delay the page around the part by a fifth.
    await new Promise((resolve) => setTimeout(resolve));
    return { default: await load().catch(() => NotLoaded) };
  });
  return function Later(props: Props) {
    return (
      <Suspense fallback={placeholder}>
        <Loaded {...props} />
      </Suspense>
    );
  };
}

export function NotLoaded() {
  const { t } = useTranslation();
  return <span className="type-small self-center text-warn-ink">{t('ui:notLoaded')}</span>;
}
