import { useEffect, type RefObject } from 'react';
import { isTyping } from './keys.ts';

/** `/` selects the text of a page's filter from anywhere on the page. */
export function useFilterKey(filter: RefObject<HTMLInputElement | null>): void {
  useEffect(() => {
    const focus = (event: KeyboardEvent) => {
      if (event.key !== '/' || event.defaultPrevented || event.ctrlKey || event.metaKey || isTyping(event)) return;
      event.preventDefault();
      filter.current?.select();
    };
    document.addEventListener('keydown', focus);
    return () => {
      document.removeEventListener('keydown', focus);
    };
  }, [filter]);
}
