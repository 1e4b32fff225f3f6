import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import { notUnicode, type StartFailure } from '#service/failure.ts';

const minLength = 12;
const maxLength = 128;

/** Asks twice at a terminal, without showing what is typed. Otherwise the password is the one line of standard input. */
export async function readNewPassword(): Promise<Result<string, StartFailure>> {
  if (!process.stdin.isTTY) {
    const piped = unicodeText(await buffer(process.stdin));
    return piped === null ? err(notUnicode('The piped password')) : checkPassword(piped.replace(/\r?\n$/, ''));
  }
  const hidden = new Writable({ write: (_chunk, _encoding, done) => done() });
  const reader = createInterface({ input: process.stdin, output: hidden, terminal: true, historySize: 0 });
  const lines = reader[Symbol.asyncIterator]();
  const ask = async (prompt: string) => {
    process.stderr.write(prompt);
    const line = await lines.next();
    process.stderr.write('\n');
    return line.done === true ? '' : line.value;
  };
  try {
    const password = checkPassword(await ask('Password: '));
    if (!password.ok || password.value === (await ask('Once more: '))) return password;
    return err({ problem: 'The two passwords differ.', next: 'Nothing was changed. Run the command again.' });
  } finally {
    reader.close();
  }
}

export function checkPassword(password: string): Result<string, StartFailure> {
  const next = 'Nothing was changed. Type the password at the prompt, or pipe it in as one line of UTF-8.';
  if (password === '') return err({ problem: 'No password was given.', next });
  if (/\p{Cc}/u.test(password)) return err({ problem: 'The password is not one line of text.', next });
  // What a terminal's invalid bytes are read as.
  if (password.includes('\uFFFD')) return err({ problem: 'The password is not UTF-8.', next });
  if (password.length >= minLength && password.length <= maxLength) return ok(password);
  return err({ problem: `A password must have ${String(minLength)} to ${String(maxLength)} characters.`, next });
}
