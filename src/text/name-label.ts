import { abbreviate } from '#lib/names/abbreviate.ts';
import type { Siblings } from '#lib/names/siblings.ts';
import { literal, shorten } from './literal.ts';

const known = new WeakMap<Siblings, Map<string, string>>();
const maxKnown = 4000;

/**
 * What `Name` shows of a name in too little room. Drawings call it themselves. `room` is the same whenever `fits` is: most
 * rows of a list name the same few servers.
 */
export function shortName(name: string, siblings: Siblings, fits: (label: string) => boolean, room: string): string {
  const labels = known.get(siblings) ?? new Map<string, string>();
  const key = `${room}\n${name}`;
  const label =
    labels.get(key) ??
    literal(abbreviate(name, siblings, (text) => text.length <= maxNameLength && fits(literal(text))));
  if (labels.size > maxKnown) labels.clear();
  // Labels must not outlast their list, which in a frame may be another person's.
  if (siblings.names.length > 0) known.set(siblings, labels.set(key, label));
  return label;
}

/** A name in a sentence or a title. */
export function fullName(name: string): string {
  return literal(shorten(name, maxNameLength));
}

/** The longest name of a stream or consumer that a server accepts. */
export const maxNameLength = 255;
