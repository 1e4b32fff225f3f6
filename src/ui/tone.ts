/** Five states, each shown as colour, shape and text. `unknown` never looks like `ok`. */
export type Tone = 'ok' | 'busy' | 'warn' | 'crit' | 'unknown';

/** Class names by tone, written out in full so that Tailwind finds them. */
export const toneText: Readonly<Record<Tone, string>> = {
  ok: 'text-ok-ink',
  busy: 'text-busy-ink',
  warn: 'text-warn-ink',
  crit: 'text-crit-ink',
  unknown: 'text-unknown-ink',
};

export const toneTint: Readonly<Record<Tone, string>> = {
  ok: 'bg-ok-tint',
  busy: 'bg-busy-tint',
  warn: 'bg-warn-tint',
  crit: 'bg-crit-tint',
  unknown: 'bg-unknown-tint',
};
