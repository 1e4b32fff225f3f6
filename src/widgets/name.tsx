import { clsx } from 'clsx';
import { literal, shorten } from './literal';

/** Longer names are shown shortened. */
const maxLength = 80;
/** Longer ones may be cut off by a column, and are shown whole on hover. */
const fits = 12;
/** A title of more is no help, and costs the browser. */
const maxTitleLength = 4096;

interface NameProps {
  readonly text: string;
  /** What the cluster itself knows it by, such as a key, where that is something else. */
  readonly full?: string;
  readonly className?: string;
}

/** A name or text that came from the cluster: literal, isolated from the direction of its neighbours, never in capitals. */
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
