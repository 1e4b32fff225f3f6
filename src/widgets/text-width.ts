import { shorten } from './literal';

/** Chinese, Japanese and Korean characters, full-width forms and emoji. */
const wide = /[\p{sc=Han}\p{sc=Hangul}\p{Emoji_Presentation}\u3000-\u30ff\uff01-\uff60]/gu;

/** Estimates the width of a text in Latin characters, for drawings that cannot measure it. A wide character counts as two. */
export function widthInCharacters(text: string): number {
  return Array.from(text).length + (text.match(wide)?.length ?? 0);
}

/** Shortens a text in the middle until it is no wider than `width` Latin characters. */
export function shortenToWidth(text: string, width: number): string {
  let length = width;
  while (length > 1 && widthInCharacters(shorten(text, length)) > width) length -= 1;
  return shorten(text, length);
}
