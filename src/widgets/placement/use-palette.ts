import { useEffect, useState } from 'react';
import { clearTextWidthCache } from './canvas-text.ts';
import { readPalette, type Palette } from './matrix-palette.ts';

/**
 * Returns the theme's colours, read again after a theme change and after fonts load. `null` if the browser cannot draw.
 */
export function usePalette(): Palette | null {
  const [palette, setPalette] = useState<Palette | null>(readPalette);
  useEffect(() => {
    const read = () => setPalette(readPalette());
    const observer = new MutationObserver(read);
    observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
    let gone = false;
    void document.fonts.ready.then(() => {
      if (gone) return;
      clearTextWidthCache();
      read();
    });
    return () => {
      gone = true;
      observer.disconnect();
    };
  }, []);
  return palette;
}
