import { clsx } from 'clsx';
import { literal, shorten } from './literal';

/** Longer names are truncated. */
const maxLength = 80;
/** Longer names may be clipped by a column, so they get a title with the full text. */
const fits = 12;
/** A longer title is useless and slows the browser down. */
const maxTitleLength = 4096;

interface NameProps {
  readonly text: string;
  /** The cluster's own identifier, such as a key, if it differs from the text. */
  readonly full?: string;
  readonly className?: string;
}

/**
 * Renders a name or text from the cluster: literal, isolated from the surrounding text direction and never capitalised.
 */
export function Name({ text, full = text, className }: NameProps) {
  const shown = literal(text);
  const isWhole = full === text && shown.length <= fits;
  return (
    <bdi
      className={clsx('normal-case', className)}
      title={isWhole ? undefined : shorten(literal(full), maxTitleLength)}
    >
      {shorten(shown, maxLength)}
    </bdi>
  );
}
