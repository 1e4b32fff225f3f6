import { printable } from '../../lib/plain-json';
import type { DomainName } from './ids';

/** Characters on which terminals act while a command is pasted: one of them may end it, and what follows runs. */
const control = /(?!\n)\p{Cc}/gu;

/**
 * An argument as bash, dash and zsh take it, also where it is pasted: plain where it may be, else in single quotes, with control
 * characters written as numbers. A leading `=` is a command to zsh.
 */
export function shellArgument(text: string): string {
  if (/^[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*$/.test(text)) return text;
  const quoted = `'${text.replaceAll("'", `'\\''`)}'`;
  return quoted.replace(control, (character) => `'"$(printf '${octal(character)}')"'`);
}

/** The bytes of a control character as `printf` reads them: two beyond ASCII. */
function octal(character: string): string {
  const code = character.charCodeAt(0);
  return `${code < 0x80 ? '' : '\\302'}\\${code.toString(8).padStart(3, '0')}`;
}

/**
 * A command of the `nats` tool on one line; empty where there is none, since no argument can hold a zero byte. Options are whole
 * words such as `--subject=a`: standing apart, a value that begins with `-` or `@` would be taken for something else.
 */
export function natsCommand(call: string, names: readonly string[], options: readonly string[] = []): string {
  const words = withNames(names, options);
  return argumentsOnly(words) === null ? '' : ['nats', call, ...words.map(shellArgument)].join(' ');
}

/** A raw request, for what the tool has no words for. It takes `{{` for the beginning of a template, in subjects, too. */
export function natsRequest(subject: readonly string[], body: string, options: readonly string[] = []): string {
  const words = [subject.join('.'), body];
  const isPlain = !words.some((one) => one.includes('{{'));
  return natsCommand('request', words, isPlain ? options : [...options, '--no-templates']);
}

/** The option by which a command reaches the streams of a domain. */
export function domainOptions(domain: DomainName): readonly string[] {
  return domain === '' ? [] : [`--js-domain=${domain}`];
}

/** A command on what is in a domain: without it the tool reaches what is called the same in the domain of its login. */
export function withDomainOption(domain: DomainName, command: string): string {
  return command.replace(/^nats (?!request )/, () =>
    ['nats', ...domainOptions(domain).map(shellArgument), ''].join(' '),
  );
}

/** A command of which each option stands on a line of its own. */
export function shellCommand(words: readonly string[], options: readonly string[]): string {
  return [words.map(shellArgument).join(' '), ...options.map(shellArgument)].join(' \\\n  ');
}

/** A command that reads JSON from what follows it, by that descriptor: 0 is the standard input. */
export function withHereDocument(words: readonly string[], json: string, descriptor: 0 | 3 = 0): string {
  const document = printable(json);
  let end = 'END';
  while (document.split('\n').includes(end)) end += '_';
  const from = descriptor === 0 ? '' : String(descriptor);
  return `${words.map(shellArgument).join(' ')} ${from}<<'${end}'\n${document}\n${end}`;
}

/** Would natscli take this for an option, or for a file of further arguments? */
export const looksLikeOption = (name: string): boolean => /^[-@]/.test(name);

/** Names and options of a command, in an order in which no name passes for an option. */
export function withNames(names: readonly string[], options: readonly string[]): readonly string[] {
  return names.some(looksLikeOption) ? [...options, '--', ...names] : [...names, ...options];
}

/** Options as arguments of a program, none of which can hold a zero byte; `null`: there are none for it. */
export function argumentsOnly(options: readonly string[] | null): readonly string[] | null {
  return options?.some((one) => one.includes('\0')) ? null : options;
}
