import type { LocalMs } from '#domain/base/time.ts';
import { joinSentences } from '#text/locale.ts';
import { Age } from './age.tsx';

/** The foot of a polled list: how to read it, and its age. */
export function PollNotes({ notes, at }: { readonly notes: readonly string[]; readonly at: LocalMs }) {
  return (
    <p className="type-small flex justify-between gap-4 border-t border-line px-3 py-1.5 text-text-3">
      <span>{joinSentences(notes)}</span>
      <span className="shrink-0">
        <Age at={at} ago />
      </span>
    </p>
  );
}
