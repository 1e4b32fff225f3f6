import type { StartFailure } from './failure';

/** Where the service reports to whoever started it. */
export interface Terminal {
  readonly say: (text: string) => void;
  readonly warn: (text: string) => void;
  readonly explain: (failure: StartFailure) => void;
}

export const processTerminal: Terminal = {
  say: (text) => console.log(harmless(text)),
  warn: (text) => console.error(harmless(text)),
  explain: ({ problem, next }) => console.error(harmless(`${problem}\n${next}`)),
};

/** Starts each line with a cluster's label, if it has one. */
export function terminalOf(label: string | null, terminal: Terminal): Terminal {
  if (label === null) return terminal;
  const named = (text: string) => text.replaceAll(/^/gm, () => `[${label}] `);
  return {
    say: (text) => terminal.say(named(text)),
    warn: (text) => terminal.warn(named(text)),
    explain: ({ problem, next }) => terminal.explain({ problem: named(problem), next: named(next) }),
  };
}

/** Names come from the cluster, and must not control the terminal. */
function harmless(text: string): string {
  return text.replaceAll(/[^\P{Cc}\n]/gu, ' ');
}
