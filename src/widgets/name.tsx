import { clsx } from 'clsx';
import { useCallback } from 'react';
import { literal, shorten } from '#text/literal.ts';
import { maxNameLength, shortName } from '#text/name-label.ts';
import { fitLabel } from '#ui/names/fit-label.ts';
import { useSiblings, type NameKind } from '#ui/names/name-scope.tsx';

/** Longer texts may not fit, so they can wrap and get a title. */
const fits = 12;
/** A longer text is useless and slows the browser down. */
const maxTextLength = 4096;

interface NameProps {
  readonly text: string;
  /** Keeps the name on one line, and shortens it to what tells it from the others of this kind. */
  readonly among?: NameKind | undefined;
  /** The cluster's own identifier, such as a key, if it differs from the text. */
  readonly full?: string;
  readonly className?: string | undefined;
}

/**
 * Renders a name or text from the cluster: literal, isolated from the surrounding text direction and never capitalised.
 */
export function Name({ text, among, full = text, className }: NameProps) {
  const siblings = useSiblings(among ?? 'other');
  const name = shorten(text, among === undefined ? maxNameLength : maxTextLength);
  const ref = useCallback(
    (element: HTMLElement) => fitLabel(element, (isShort, room) => shortName(name, siblings, isShort, room)),
    [name, siblings],
  );
  const shown = literal(name);
  return (
    <bdi
      key={among}
      ref={among && ref}
      className={clsx(
        'normal-case',
        among === undefined ? shown.length > fits && 'wrap-anywhere' : 'fitted',
        className,
      )}
      title={full === text && shown.length <= fits ? undefined : shorten(literal(full), maxTextLength)}
    >
      {shown}
    </bdi>
  );
}
