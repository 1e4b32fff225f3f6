import type { HealthMark as MarkValue } from '#domain/cluster/model/cluster-model.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';

/** A mark with its label: colour, shape and text together. */
export function Status({ mark, word }: { readonly mark: MarkValue; readonly word: string }) {
  return (
    <span className="inline-flex max-w-full items-center gap-1.5">
      <Mark tone={mark} />
      <span className={mark === 'ok' ? 'truncate text-text-2' : `truncate ${toneText[mark]}`}>{word}</span>
    </span>
  );
}
