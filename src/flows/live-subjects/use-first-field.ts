import { useEffect, useRef, type RefObject } from 'react';
import { offerFocus } from '#ui/offer-focus.ts';

/** Once the form is shown, puts the focus into the subject if that is empty, or else into an empty body. */
export function useFirstField(isShown: boolean): RefObject<HTMLDivElement | null> {
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isShown) return;
    const fields = container.current?.querySelectorAll<HTMLInputElement>('input[name="subject"], textarea') ?? [];
    offerFocus([...fields].find(({ value }) => value === '') ?? null, { preventScroll: true });
  }, [isShown]);
  return container;
}
