import { parseArgs } from 'node:util';
import { err, ok, type Result } from '#lib/result.ts';
import { formatList } from '#text/locale.ts';
import { accessOptions } from './access/options.ts';
import { readPeopleCommand, type PeopleCommand } from './access/people-command.ts';
import type { StartFailure } from './failure.ts';
import { readHeadersCommand, type HeadersCommand } from './headers-command.ts';
import { logFormats, type LogFormat } from './log/log-line.ts';
import { nearest } from './nearest.ts';
import { readStateCommand, type StateCommand } from './state-command.ts';
import { defaultPort } from './usage.ts';
import { namingVariables, variableArguments, variableDoubts, variableOf } from './variables.ts';

const text = { type: 'string' } as const;
const options = {
  context: { ...text, multiple: true },
  server: { ...text, short: 's' },
  creds: text,
  nkey: text,
  user: text,
  'password-file': text,
  'token-file': text,
  tlsca: text,
  tlscert: text,
  tlskey: text,
  tlsfirst: { type: 'boolean' },
  'inbox-prefix': text,
  'js-domain': text,
  'js-api-prefix': text,
  'js-event-prefix': text,
  'account-context': { ...text, multiple: true },
  monitor: { ...text, multiple: true },
  'streaming-context': { ...text, multiple: true },
  'streaming-monitor': { ...text, multiple: true },
  'streaming-cluster': { ...text, multiple: true },
  port: text,
  state: text,
  config: { ...text, multiple: true },
  'code-file': text,
  'wall-code-file': text,
  'no-address': { type: 'boolean' },
  'wait-for-cluster': { type: 'boolean' },
  pages: text,
  'log-format': text,
  'webhook-file': text,
  'webhook-auth-file': text,
  'webhook-format': text,
  'webhook-level': text,
  'webhook-link': text,
  'metrics-token-file': text,
  'metrics-series': text,
  'move-leaders': { type: 'boolean' },
  rate: text,
  service: text,
  timeout: text,
  json: { type: 'boolean' },
  accept: { ...text, multiple: true },
  'accept-all': { type: 'boolean' },
  'accept-elections': { type: 'boolean' },
  'accept-meta-election': { type: 'boolean' },
  for: text,
  output: { ...text, short: 'o' },
  'replace-names': { type: 'boolean' },
  ...accessOptions,
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean' },
} as const;

export type ServiceFlags = ReturnType<typeof parseArgs<{ options: typeof options }>>['values'];

interface VerifyCommand {
  readonly kind: 'verify';
  readonly streams: readonly string[];
}

const maintenanceSteps = ['begin', 'end', 'cancel'] as const;

export interface MaintenanceCommand {
  readonly kind: 'maintenance';
  readonly step: (typeof maintenanceSteps)[number];
  readonly server: string;
}

export interface CommandLine {
  readonly command:
    | 'serve'
    | 'open'
    | 'check'
    | 'report'
    | MaintenanceCommand
    | PeopleCommand
    | HeadersCommand
    | StateCommand
    | VerifyCommand;
  readonly flags: ServiceFlags;
  readonly port: number;
  readonly logFormat: LogFormat;
}

const ownOptions: readonly { names: readonly (keyof ServiceFlags)[]; commands: readonly string[] }[] = [
  { names: ['rate', 'move-leaders'], commands: ['verify'] },
  { names: ['service', 'timeout'], commands: ['check', 'report', 'maintenance'] },
  { names: ['json'], commands: ['check', 'report'] },
  { names: ['output', 'replace-names'], commands: ['report'] },
  { names: ['for'], commands: ['maintenance', 'report'] },
  { names: ['accept', 'accept-all', 'accept-elections', 'accept-meta-election'], commands: ['maintenance'] },
  { names: ['cluster'], commands: ['user', 'token'] },
];
const connectionOptions = ['context', 'server', 'monitor'] as const;

const seeHelp = 'Run "conclave --help" for the options.';

/** No message quotes a value, because a misplaced one may be a password. */
export function readCommandLine(
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Result<CommandLine, StartFailure> {
  const unknown = parseArgs({ args: [...args], options, strict: false, tokens: true })
    .tokens.filter((token) => token.kind === 'option')
    .find(({ name }) => !Object.hasOwn(options, name));
  if (unknown?.name === 'password' || unknown?.name === 'token')
    return err({
      problem: `There is no --${unknown.name}, because other users of this machine can read arguments.`,
      next: `Use --${unknown.name}-file, NATS_${unknown.name.toUpperCase()} or a nats context.`,
    });
  if (unknown?.name === 'webhook' || unknown?.name === 'webhook-url')
    return err({
      problem: `There is no --${unknown.name}, because other users of this machine can read arguments.`,
      next: 'Use --webhook-file or CONCLAVE_WEBHOOK_URL.',
    });
  if (unknown !== undefined) {
    const meant = nearest(unknown.name, unknown.rawName.startsWith('--') ? Object.keys(options) : []);
    const next = meant === undefined ? seeHelp : `Did you mean --${meant}? ${seeHelp}`;
    return err({ problem: `There is no option ${unknown.rawName}.`, next });
  }
  const variables = variableArguments(options, env, overriddenBy(args, env));
  if (!variables.ok) return variables;
  try {
    const { values: flags, positionals } = parseArgs({
      args: [...variables.value, ...args],
      options,
      allowPositionals: true,
    });
    const command = readCommand(positionals, flags);
    if (!command.ok) return command;
    const empty = Object.entries(flags).find(([, value]) => [value].flat().includes(''));
    if (empty !== undefined) return err({ problem: `--${empty[0]} is empty.`, next: seeHelp });
    const port = flags.port ?? String(defaultPort);
    if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535)
      return err({ problem: '--port must be a number from 0 to 65535.', next: seeHelp });
    const logFormat = logFormats.find((one) => one === (flags['log-format'] ?? 'text'));
    if (logFormat === undefined) return err({ problem: '--log-format must be text or json.', next: seeHelp });
    return ok({ command: command.value, flags, port: Number(port), logFormat });
  } catch (error) {
    const [problem = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
    return err({ problem: problem.replace(/\.?$/, '.'), next: seeHelp });
  }
}

export function doubtsAboutVariables(env: NodeJS.ProcessEnv): readonly string[] {
  return variableDoubts(options, env);
}

/** Adds to a failure which of the options that it names were set by a variable. */
export function withItsVariables(failure: StartFailure, args: readonly string[], env: NodeJS.ProcessEnv): StartFailure {
  const given = variableArguments(options, env, overriddenBy(args, env));
  return given.ok ? namingVariables(failure, given.value) : failure;
}

/** The options whose variables do not count. A container's variables reach every command that is run in it. */
function overriddenBy(args: readonly string[], env: NodeJS.ProcessEnv): readonly string[] {
  const { values: given, positionals } = parseArgs({ args: [...args], options, strict: false });
  const [command = ''] = positionals;
  const replacesConnection = 'service' in given && connectionOptions.some((name) => env[variableOf(name)]);
  return [
    'help',
    'version',
    ...Object.keys(given),
    ...ownOptions.flatMap(({ names, commands }) => (commands.includes(command) ? [] : names)),
    ...(command === '' ? ['role', 'name', 'account'] : []),
    ...(connectionOptions.some((name) => name in given) ? ['service'] : []),
    ...(replacesConnection ? [...connectionOptions, 'token-file', 'tlsca'] : []),
  ];
}

function readCommand(words: readonly string[], flags: ServiceFlags): Result<CommandLine['command'], StartFailure> {
  const [kind, ...streams] = words;
  const misplaced = ownOptions.find(
    ({ names, commands }) => !commands.includes(kind ?? '') && names.some((name) => name in flags),
  );
  if (misplaced) {
    const names = formatList(misplaced.names.map((name) => `--${name}`));
    const commands = formatList(misplaced.commands.map((name) => `"conclave ${name}"`));
    return err({
      problem: `${names} ${misplaced.names.length > 1 ? 'belong' : 'belongs'} to ${commands}.`,
      next: seeHelp,
    });
  }
  if (flags.service !== undefined && connectionOptions.some((name) => name in flags))
    return err({
      problem: '--service takes the place of a connection.',
      next: 'Name one of several clusters as URL/clusters/ID.',
    });
  if (kind === 'maintenance') return readMaintenanceCommand(words);
  if (kind === 'verify')
    return streams.length > 0 && streams.every((name) => /^[^\s.*>/\\]+$/.test(name))
      ? ok({ kind, streams })
      : err({ problem: '"conclave verify" takes the names of streams.', next: seeHelp });
  const named = readPeopleCommand(words) ?? readHeadersCommand(words) ?? readStateCommand(words);
  if (named !== null) return named;
  if (words.length === 1 && (kind === 'open' || kind === 'check' || kind === 'report')) return ok(kind);
  if (words.length > 0)
    return err({
      problem:
        'The commands are "open", "check", "report", "maintenance", "verify", "user", "token", "state" and "headers". Name a context with --context.',
      next: seeHelp,
    });
  if ((flags.role ?? flags.name ?? flags.account) === undefined) return ok('serve');
  return err({ problem: '--role, --name and --account belong to a command, such as "conclave open".', next: seeHelp });
}

function readMaintenanceCommand([, word, server, ...more]: readonly string[]): Result<
  MaintenanceCommand,
  StartFailure
> {
  const step = maintenanceSteps.find((one) => one === word);
  if (step && server && more.length === 0) return ok({ kind: 'maintenance', step, server });
  return err({
    problem: '"conclave maintenance" takes "begin", "end" or "cancel", and the name of one server.',
    next: seeHelp,
  });
}

/** Whether these arguments mean `conclave check`, even if they are wrong. */
export function isCheck(args: readonly string[]): boolean {
  return parseArgs({ args: [...args], options, strict: false }).positionals[0] === 'check';
}
