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

/** Names come from the cluster, and must not control the terminal. */
function harmless(text: string): string {
  return text.replaceAll(/[^\P{Cc}\n]/gu, ' ');
}
