import { abbreviate } from '../lib/names/abbreviate';
import type { Siblings } from '../lib/names/siblings';
import { literal, shorten } from './literal';

/** What `Name` shows of a name in too little room. Drawings call it themselves. */
export function shortName(name: string, siblings: Siblings, fits: (label: string) => boolean): string {
  return literal(abbreviate(name, siblings, (label) => label.length <= maxNameLength && fits(literal(label))));
}

/** A name in a sentence or a title. */
export function fullName(name: string): string {
  return literal(shorten(name, maxNameLength));
}

/** The longest name of a stream or consumer that a server accepts. */
export const maxNameLength = 255;
