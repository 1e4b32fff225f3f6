import { existsSync } from 'node:fs';
import { findContext } from '#service/nats/contexts.ts';

/** The value of `--context`: `CONTEXT` or `LABEL=CONTEXT`. */
export interface LabelledContext {
  readonly label: string | null;
  readonly context: string | undefined;
}

/** A context or a file whose own name contains "=" is taken as a whole. */
export function splitLabel(word: string | undefined, env: NodeJS.ProcessEnv): LabelledContext {
  const [, label, context] = /^([\p{L}\p{N}_.-]{1,64})=(.+)$/u.exec(word ?? '') ?? [];
  if (word === undefined || label === undefined) return { label: null, context: word };
  const whole = findContext(word, env);
  return whole.ok && existsSync(whole.value.path) ? { label: null, context: word } : { label, context };
}

/** The value of an option that may start with `LABEL=`. `label` is `null` if it names no cluster. */
export function forCluster(word: string, labels: readonly string[]): { label: string | null; value: string } {
  const label = labels.filter((one) => word.startsWith(`${one}=`)).sort((a, b) => b.length - a.length)[0] ?? null;
  return { label, value: label === null ? word : word.slice(label.length + 1) };
}
