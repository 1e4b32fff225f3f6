import type { StartFailure } from './failure.ts';

/** What the log says about a line besides its text. See docs/operate/logs.md. */
export interface LogFacts extends Readonly<Record<string, string | number | undefined>> {
  readonly event?: 'start' | 'connection' | 'incident' | 'sign-in' | 'sign-out' | 'refusal' | 'action' | 'frame-token';
  readonly person?: string | undefined;
  /** The cluster's label, if the service has several. */
  readonly context?: string | undefined;
}

/** Where the service reports to whoever started it. */
export interface Terminal {
  readonly say: (text: string, facts?: LogFacts) => void;
  readonly warn: (text: string, facts?: LogFacts) => void;
  readonly explain: (failure: StartFailure, facts?: LogFacts) => void;
}

export const processTerminal: Terminal = {
  say: (text, facts) => console.log(plainText(text, facts)),
  warn: (text, facts) => console.error(plainText(text, facts)),
  explain: ({ problem, next }, facts) => console.error(plainText(`${problem}\n${next}`, facts)),
};

/** Marks each line with a cluster's label, if it has one. */
export function terminalOf(context: string | null, terminal: Terminal): Terminal {
  return context === null ? terminal : withFacts({ context }, terminal);
}

export function withFacts(common: LogFacts, terminal: Terminal): Terminal {
  return {
    say: (text, facts) => terminal.say(text, { ...common, ...facts }),
    warn: (text, facts) => terminal.warn(text, { ...common, ...facts }),
    explain: (failure, facts) => terminal.explain(failure, { ...common, ...facts }),
  };
}

/** Names come from the cluster, and must not control the terminal. */
function plainText(text: string, { context }: LogFacts = {}): string {
  const labelled = context === undefined ? text : text.replaceAll(/^/gm, () => `[${context}] `);
  return labelled.replaceAll(/[^\P{Cc}\n]/gu, ' ');
}
