import { noSiblings } from '#lib/names/siblings.ts';
import { shortName } from '#text/name-label.ts';

/** Chinese, Japanese and Korean characters, full-width forms and emoji. */
const wide = /[\p{sc=Han}\p{sc=Hangul}\p{Emoji_Presentation}\u3000-\u30ff\uff01-\uff60]/gu;

/** Estimates the width of a text in Latin characters, for drawings that cannot measure it. A wide character counts as two. */
export function widthInCharacters(text: string): number {
  return Array.from(text).length + (text.match(wide)?.length ?? 0);
}

/** A name of at most `width` Latin characters, for a button or a drawing. */
export function nameInWidth(name: string, width: number, siblings = noSiblings): string {
  return shortName(name, siblings, (label) => widthInCharacters(label) <= width, String(width));
}
