import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import type { FileFault } from './config-fault.ts';

export function parseConfig(bytes: Uint8Array): Result<unknown, FileFault> {
  const whole = unicodeText(bytes);
  if (whole === null) return err({ kind: 'notUnicode' });
  const text = whole.trim();
  if (text === '') return err({ kind: 'empty' });
  if (text.startsWith('<')) return err({ kind: 'page' });
  try {
    return ok(JSON.parse(text));
  } catch (error) {
    return err(findCommonMistake(whole) ?? { kind: 'noJson', detail: error instanceof Error ? error.message : '' });
  }
}

/** Detects mistakes that other JSON parsers tolerate; `null` for any other error. */
export function findCommonMistake(text: string): Extract<FileFault, { line: number }> | null {
  // After an unmatched quote, strings can no longer be identified.
  const [bare = ''] = text.replace(/"(?:[^"\\\n]|\\.)*"/g, '_').split('"');
  const found = /(\/[/*]|^[ \t]*#)|,\s*[}\]]/m.exec(bare);
  if (found === null) return null;
  const line = bare.slice(0, found.index).split('\n').length;
  return { kind: found[1] === undefined ? 'trailingComma' : 'comment', line };
}
