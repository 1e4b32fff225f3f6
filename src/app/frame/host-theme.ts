/** The look that a host asks for. */
export interface HostTheme {
  readonly mode: 'light' | 'dark' | 'system';
  /** Any CSS colour. Its lightness is adjusted until text in it can be read. */
  readonly accent?: string | undefined;
  readonly density?: 'comfortable' | 'compact' | undefined;
  readonly contrast?: 'more' | undefined;
}

/** Replaces the frame's look. Nothing is stored. An accent that is no colour is ignored. */
export function applyHostTheme({ mode, accent = '', density = 'comfortable', contrast }: HostTheme): void {
  const root = document.documentElement;
  const system = matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark';
  // `theme-init.js` follows the system from here on, if that is the mode.
  root.dataset['hostTheme'] = mode;
  root.dataset['theme'] = mode === 'system' ? system : mode;
  root.dataset['density'] = density;
  root.toggleAttribute('data-more-contrast', contrast === 'more');
  const hasAccent = isColour(accent);
  root.toggleAttribute('data-host-accent', hasAccent);
  root.style.setProperty('--host-accent', hasAccent ? accent : null);
}

/** Keywords such as `inherit`, and anything with a variable, pass for every property, but mean nothing in a frame. */
function isColour(text: string): boolean {
  return (
    CSS.supports('color', `oklch(from ${text} l c h)`) && CSS.supports('color', text) && !CSS.supports('top', text)
  );
}
