import { parseArgs } from 'node:util';
import { defaultReadRate } from '../domain/runs/verification';
import { err, ok, type Result } from '../lib/result';
import { formatList } from '../text/locale';
import { accessOptions, accessUsage } from './access/options';
import { readPeopleCommand, type PeopleCommand } from './access/people-command';
import type { StartFailure } from './failure';
import { readHeadersCommand, type HeadersCommand } from './headers-command';
import { readStateCommand, type StateCommand } from './state-command';

const defaultPort = 4280;

export const usage = `Serves the Conclave console for NATS clusters, by default on 127.0.0.1.

  conclave                                      use the selected nats context, or 127.0.0.1:4222
  conclave --context prod
  conclave --context prod --context staging     several clusters, with a switch
  conclave --server nats://n1:4222 --creds user.creds
  conclave --server n1 --monitor n1,n2,n3       the whole cluster without a system user
  conclave open --context prod                  print another one-time address
  conclave check --context prod                 print the verdict and the findings
  conclave report --context prod -o prod.html   is it fit for production?
  conclave maintenance begin|end|cancel SERVER  wait until it is safe to stop, or has caught up
  conclave verify STREAM... --context app       compare the messages of a stream's replicas
  conclave state [adopt ID] --context prod      find the state from before a rebuild; stop the service first
  conclave headers nginx|caddy --config FILE    print the security headers for static hosting

Connection. Any user will do, or none; a user of the system account shows the most:
  --context NAME          a nats context, or the path of its file; repeatable
  -s, --server URLS       nats://, tls://, ws:// or wss://, separated by commas
  --creds FILE            a credentials file
  --nkey FILE             an NKey seed
  --user NAME             with --password-file FILE, or NATS_PASSWORD
  --token-file FILE       or NATS_TOKEN
  --tlsca FILE            the CA that signed the servers' certificates
  --tlscert FILE          a client certificate, with --tlskey FILE
  --tlsfirst              for servers with handshake_first
  --inbox-prefix PREFIX   for replies, instead of _INBOX
  --js-domain NAME        an ordinary user's JetStream domain
  --js-api-prefix PREFIX  an imported JetStream API, with --js-event-prefix PREFIX for its advisories
  --account-context NAME  also sign in to an account, to publish and back up; repeatable
  --monitor URLS          the monitoring port of every server, such as n1:8222, separated by commas; repeatable.
                          Alone, it is read-only (docs/operate/monitoring-ports.md)

With several clusters, each is described by its context alone (docs/operate/service.md):
  --context LABEL=NAME          calls the cluster LABEL instead of NAME
  --account-context LABEL=NAME  an account of that cluster
  --monitor LABEL=URLS          its monitoring ports
  --config LABEL=FILE           a config.json for that cluster only

NATS Streaming, to watch it and move it to JetStream (docs/operate/service.md):
  --streaming-context NAME       a nats context for its servers, with a user of its account; repeatable.
                                 With several clusters: LABEL=NAME
  --streaming-monitor NAME=URLS  the monitoring port of every server, such as http://stan-0:8222, separated by commas
  --streaming-cluster NAME=ID    its cluster ID, if several are found. With one system, NAME= is optional

Checks and maintenance (docs/operate/automation.md). "check" exits with 0 good, 1 warning, 2 critical, 3 unknown;
"maintenance" with 0 done, 2 refused, 3 timed out:
  --service URL           the running service, with its token in --token-file FILE or CONCLAVE_TOKEN
  --timeout TIME          default 45s for check, 90s for report, 15m for maintenance
  --json                  check: print JSON
  --accept STREAM         begin: this stream, or ACCOUNT/STREAM, and its consumers may stop; repeatable
  --accept-all            begin: whatever needs the server may stop
  --accept-elections      begin: leaders that cannot be moved may stay
  --for TIME              begin: how long the grant and the mute last; default 1h

The report (docs/use/report.md), from a connection or with --service:
  -o, --output FILE       default: standard output. HTML, or JSON with --json or for a name that ends in .json
  --replace-names         replace names and addresses, for an outside reader
  --for TIME              without --service: watch this long first; the slowest items take 12m

Verifying replicas; exits with 0 if equal, 2 if different, 3 if not verifiable (docs/use/verify-replicas.md):
  --move-leaders          read each replica while it leads, where no consumer can, as in a work queue
  --rate MIB              MiB a second; default ${String(defaultReadRate)}, 0 for no limit

Service:
  --port NUMBER           default ${String(defaultPort)}; 0 for any free port
  --state FOLDER          audit log and history; default ~/.local/state/conclave/<context>
  --config FILE           a config.json with settings such as audit and embed
  --code-file FILE        a secret CODE; the address /#code=CODE then opens any number of times
  --wall-code-file FILE   a secret CODE for the wall /wall.html?wall=provisioned#code=CODE
  --no-address            print no one-time address, for output that goes to a log
  --pages FOLDER          the built pages; default: those of the package
  -h, --help, --version

${accessUsage}

Notifications and metrics (docs/operate/webhook.md, docs/operate/metrics.md):
  --webhook-file FILE        the URL to which incidents are sent; or CONCLAVE_WEBHOOK_URL
  --webhook-auth-file FILE   its Authorization header; or CONCLAVE_WEBHOOK_AUTH
  --webhook-format FORMAT    json (default), alertmanager or slack
  --webhook-level LEVEL      critical (default): P1 and lost servers; P2: every P2 as well
  --webhook-link URL         where people open the console, for the links in messages
  --metrics-token-file FILE  a bearer token that opens /metrics and nothing else`;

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
  pages: text,
  'webhook-file': text,
  'webhook-auth-file': text,
  'webhook-format': text,
  'webhook-level': text,
  'webhook-link': text,
  'metrics-token-file': text,
  'move-leaders': { type: 'boolean' },
  rate: text,
  service: text,
  timeout: text,
  json: { type: 'boolean' },
  accept: { ...text, multiple: true },
  'accept-all': { type: 'boolean' },
  'accept-elections': { type: 'boolean' },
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
}

const ownOptions: readonly { names: readonly (keyof ServiceFlags)[]; commands: readonly string[] }[] = [
  { names: ['rate', 'move-leaders'], commands: ['verify'] },
  { names: ['service', 'timeout'], commands: ['check', 'report', 'maintenance'] },
  { names: ['json'], commands: ['check', 'report'] },
  { names: ['output', 'replace-names'], commands: ['report'] },
  { names: ['for'], commands: ['maintenance', 'report'] },
  { names: ['accept', 'accept-all', 'accept-elections'], commands: ['maintenance'] },
];

const seeHelp = 'Run "conclave --help" for the options.';

/** No message quotes a value, because a misplaced one may be a password. */
export function readCommandLine(args: readonly string[]): Result<CommandLine, StartFailure> {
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
  if (unknown !== undefined) return err({ problem: `There is no option ${unknown.rawName}.`, next: seeHelp });
  try {
    const { values: flags, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const command = readCommand(positionals, flags);
    if (!command.ok) return command;
    const empty = Object.entries(flags).find(([, value]) => [value].flat().includes(''));
    if (empty !== undefined) return err({ problem: `--${empty[0]} is empty.`, next: seeHelp });
    const port = flags.port ?? String(defaultPort);
    if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535)
      return err({ problem: '--port must be a number from 0 to 65535.', next: seeHelp });
    return ok({ command: command.value, flags, port: Number(port) });
  } catch (error) {
    const [problem = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
    return err({ problem: problem.replace(/\.?$/, '.'), next: seeHelp });
  }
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
  if (flags.service !== undefined && (flags.context ?? flags.server ?? flags.monitor) !== undefined)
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
