import { createContext, use } from 'react';
import { literalContent } from '#text/literal.ts';

/** What a search has looked for. */
export interface BodyMarks {
  /** Has one group, which is the whole match. */
  readonly text: RegExp | null;
  /** The last name of its path, and its value. */
  readonly field: { readonly name: string; readonly value: string } | null;
}

export const MarksContext = createContext<BodyMarks>({ text: null, field: null });

export const markClass = 'rounded-xs bg-accent/20 font-semibold text-text';

/** A part of a message, with the text that was searched for marked. */
export function Marked({ text }: { readonly text: string }) {
  const pattern = use(MarksContext).text;
  if (pattern === null) return literalContent(text);
  return text.split(pattern).map((part, at) =>
    at % 2 === 0 ? (
      literalContent(part)
    ) : (
      <mark key={at} className={markClass}>
        {literalContent(part)}
      </mark>
    ),
  );
}
