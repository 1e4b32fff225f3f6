import type { Tone } from '#ui/tone.ts';
import { WallMark } from './wall-mark.tsx';

interface VerdictProps {
  readonly tone: Tone;
  readonly word: string;
  readonly isPlain?: boolean;
}

/** The cluster's state in one word, as large as the screen allows. */
export function Verdict({ tone, word, isPlain = false }: VerdictProps) {
  return (
    <h1
      data-testid="wall-sentence"
      className="wall-verdict -ml-[0.1em] flex items-center gap-[0.2em] whitespace-nowrap"
    >
      <WallMark tone={tone} isPlain={isPlain} />
      {word}
    </h1>
  );
}
