import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import { IconButton } from './button.tsx';

export interface CodeBlockProps {
  readonly text: string;
  /** The accessible name of the text. */
  readonly label: string;
  readonly copy: string;
  readonly copied: string;
}

/** Literal text with a copy button. Without clipboard access (plain HTTP), the button selects the text instead. */
export function CodeBlock({ text, label, copy, copied }: CodeBlockProps) {
  const [done, setDone] = useState(false);
  const take = async (block: HTMLElement | null) => {
    try {
      await navigator.clipboard.writeText(text);
      setDone(true);
    } catch {
      if (block !== null) getSelection()?.selectAllChildren(block);
    }
  };
  return (
    <div className="relative flex items-start rounded-control border border-line bg-canvas">
      <pre
        tabIndex={0}
        aria-label={label}
        role="group"
        className="type-mono min-w-0 grow overflow-x-auto p-2 whitespace-pre"
      >
        {text}
      </pre>
      <IconButton
        label={done ? copied : copy}
        className="m-0.5"
        onClick={(event) => void take(event.currentTarget.parentElement?.querySelector('pre') ?? null)}
        onBlur={() => {
          setDone(false);
        }}
      >
        {done ? <Check size={14} aria-hidden /> : <Copy size={14} aria-hidden />}
      </IconButton>
      <span aria-live="polite" className="sr-only">
        {done ? copied : ''}
      </span>
    </div>
  );
}
