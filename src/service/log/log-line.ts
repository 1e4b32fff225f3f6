import type { LogFacts } from '#service/terminal.ts';

export const logFormats = ['text', 'json'] as const;
export type LogFormat = (typeof logFormats)[number];

export interface LogLine {
  readonly time: string;
  readonly level: 'info' | 'warn' | 'error';
  readonly message: string;
  readonly facts: LogFacts;
}

/** Always one line, so that no name can pass for an entry of its own. */
export function formatLine(format: LogFormat, { time, level, message, facts }: LogLine): string {
  if (format === 'json') return jsonInOneLine({ time, level, message, ...facts });
  const { context, ...others } = facts;
  const text = `${context === undefined ? '' : `[${context}] `}${message}`.replaceAll(/[\n\r\u2028\u2029]+/gu, ' ');
  const pairs = Object.entries(others).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${/^[\w.@:/-]+$/.test(String(value)) ? value : jsonInOneLine(value)}`,
  );
  return [time, level.toUpperCase(), text, ...pairs].join(' ');
}

/** JSON leaves Unicode's line and paragraph separators as they are, and some readers of logs break lines there. */
export function jsonInOneLine(value: unknown): string {
  return JSON.stringify(value).replaceAll(/[\u2028\u2029]/gu, (one) => `\\u${one.charCodeAt(0).toString(16)}`);
}
