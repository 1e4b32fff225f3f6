import { fingerprint } from '#lib/fingerprint.ts';
import { printable } from '#lib/plain-json.ts';
import type { AccountId, DomainName } from './ids.ts';

/** Control characters, which terminals interpret during a paste and so must be escaped. */
const control = /(?!\n)\p{Cc}/gu;

/**
 * Quotes an argument for bash, dash and zsh, safe to paste: bare if possible, otherwise single-quoted with control
 * characters as octal escapes. zsh expands a leading `=` as a command.
 */
export function shellArgument(text: string): string {
  if (/^[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*$/.test(text)) return text;
  const quoted = `'${text.replaceAll("'", `'\\''`)}'`;
  return quoted.replace(control, (character) => `'"$(printf '${octal(character)}')"'`);
}

/** A control character's UTF-8 bytes as `printf` escapes; two bytes outside ASCII. */
function octal(character: string): string {
  const code = character.charCodeAt(0);
  return `${code < 0x80 ? '' : '\\302'}\\${code.toString(8).padStart(3, '0')}`;
}

/**
 * A one-line `nats` command; empty if an argument contains a NUL byte, which cannot be passed. Write options as one
 * word (`--subject=a`): a separate value starting with `-` or `@` would be misinterpreted.
 */
export function natsCommand(call: string, names: readonly string[], options: readonly string[] = []): string {
  const words = withNames(names, options);
  return argumentsOnly(words) === null ? '' : ['nats', call, ...words.map(shellArgument)].join(' ');
}

/**
 * A raw request, for operations without a CLI command. The CLI treats `{{` as the start of a template, even in
 * subjects.
 */
export function natsRequest(subject: readonly string[], body: string, options: readonly string[] = []): string {
  const words = [subject.join('.'), body];
  const isPlain = !words.some((one) => one.includes('{{'));
  return natsCommand('request', words, isPlain ? options : [...options, '--no-templates']);
}

/** The CLI option that selects a JetStream domain. */
export function domainOptions(domain: DomainName): readonly string[] {
  return domain === '' ? [] : [`--js-domain=${domain}`];
}

/**
 * Adds the domain to a command. Without it the CLI would target the asset of the same name in the user's own domain.
 */
export function withDomainOption(domain: DomainName, command: string): string {
  return command.replace(/^nats (?!request )/, () =>
    ['nats', ...domainOptions(domain).map(shellArgument), ''].join(' '),
  );
}

/** A command with one option per line. */
export function shellCommand(words: readonly string[], options: readonly string[]): string {
  return [words.map(shellArgument).join(' '), ...options.map(shellArgument)].join(' \\\n  ');
}

/** A command that reads JSON from a here-document on the given descriptor; 0 is standard input. */
export function withHereDocument(words: readonly string[], json: string, descriptor: 0 | 3 = 0): string {
  const document = printable(json);
  let end = 'END';
  while (document.split('\n').includes(end)) end += '_';
  const from = descriptor === 0 ? '' : String(descriptor);
  return `${words.map(shellArgument).join(' ')} ${from}<<'${end}'\n${document}\n${end}`;
}

/** Whether the CLI would parse this as an option or as a file of further arguments. */
export const looksLikeOption = (name: string): boolean => /^[-@]/.test(name);

/** Orders a command's names and options so that no name is parsed as an option. */
export function withNames(names: readonly string[], options: readonly string[]): readonly string[] {
  return names.some(looksLikeOption) ? [...options, '--', ...names] : [...names, ...options];
}

/** Returns `null` if an option contains a NUL byte, which a program argument cannot hold. */
export function argumentsOnly(options: readonly string[] | null): readonly string[] | null {
  return options?.some((one) => one.includes('\0')) ? null : options;
}

/** Whose `nats` context a command needs. */
export interface CommandTarget {
  readonly cluster: string;
  /** Tells it from other clusters of that name. */
  readonly identity: string;
  /** `null`: the system account. */
  readonly account: { readonly id: AccountId; readonly name: string } | null;
}

/** Such a request is about an account's stream, but only a system user may send it. */
const ofSystemUser = /^nats request \S*API\.ACCOUNT\./;

/**
 * Has a `nats` command take its context from a variable that is named after its target, so that the shell refuses to
 * run it until that is set. A placeholder would not do: given an unknown context, the CLI unselects the selected one,
 * and older versions connect to localhost. `NATS_URL` would override the context's servers.
 */
export function inContext(command: string, { cluster, identity, account }: CommandTarget): string {
  if (!command.startsWith('nats ')) return command;
  const user = ofSystemUser.test(command) ? null : account;
  const names = [cluster, user?.name ?? 'SYS'].map((name) => name.replace(/\W/g, '').slice(0, 16));
  const unique = fingerprint(JSON.stringify([cluster, identity, user?.id])).slice(0, 6);
  const variable = ['CTX', ...names, unique].join('_');
  // The second line stays in view, and is no command by itself.
  return `NATS_URL= NATS_CONTEXT="\${${variable}:?set your context}" nats \\\n  ${command.slice('nats '.length)}`;
}
