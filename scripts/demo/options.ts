/** The arguments of `npm start --`, `npm run example:embed --` and `npm run cluster --`. */
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';

export const startUsage = `npm start -- [--port 4173] [--super | --realistic | --edge] [--legacy] [--fresh] [--quiet-cluster] [--dev]

  --port           port of the page; the service takes the next. A port in use is replaced by a free one
  --super          two clusters of three servers, joined by gateways, and a leaf node, instead of one of five
  --realistic      three servers and 40 streams with long names, only a system user, and anonymous applications
  --edge           a hub of three servers and two leaf nodes that store and forward, with links that you can cut
  --legacy         also two NATS Streaming systems, to watch and to move to JetStream. Needs Go
  --fresh          discard the data of the previous run, and the service's history
  --quiet-cluster  no applications, and so no traffic and no ephemeral consumers
  --dev            serve the source with hot reload instead of a build; npm run dev does this`;

export const embedUsage = `npm run example:embed -- [--port 4180] [--static]

  --port    port of the host page. A port in use is replaced by a free one
  --static  no service: the frame is static files, and signs in to an operator-mode cluster with NATS user JWTs`;

export const clusterUsage = `npm run cluster -- status | kill n3 | stop n3 | freeze n3 | thaw n3 | start n3 | add n6 | remove n6 | reset
npm run cluster -- faults | cause slow-worker | mend slow-worker

  status   every server with its process, and the meta leader
  kill     SIGKILL: exits at once, unannounced       stop    SIGTERM: graceful shutdown
  freeze   SIGSTOP: connected, but not responding    thaw    SIGCONT
  start    starts a killed or stopped server again, with its data
  add      adds a server, such as n6; in a super-cluster, such as n4-c1, n4-c2 or leaf2
  remove   stops a server, removes it from the meta group, deletes its data
  reset    recreates all servers with fresh data
  cut      with --edge: closes a leaf node's link to the hub, such as that of leaf1        join    restores it
  cause    causes a fault of the shop: slow-worker, failing-message or damaged-replica
  mend     mends that fault                          faults  says which of them are active
  --demo 2 acts on the second demo if two are running

With npm start -- --legacy, kill, stop, freeze, thaw and start also take the NATS Streaming servers, such as stan-1.
"stop apps" and "start apps" do so for their publishers and subscribers.`;

const actions = [
  'status',
  'kill',
  'stop',
  'freeze',
  'thaw',
  'start',
  'add',
  'remove',
  'reset',
  'cut',
  'join',
  'faults',
] as const;
export type Action = (typeof actions)[number];

export const faultNames = ['slow-worker', 'failing-message', 'damaged-replica'] as const;
export type FaultName = (typeof faultNames)[number];

export interface StartOptions {
  /** Of the page. */
  port: number;
  topology: 'one' | 'super' | 'realistic' | 'edge';
  fresh: boolean;
  hasTraffic: boolean;
  hasStreaming: boolean;
  isDev: boolean;
}

/** @returns throws with the problem and the usage text */
export function startOptions(words: readonly string[]): StartOptions | 'help' {
  const { values } = parse(words, startUsage, {
    help: { type: 'boolean', short: 'h' },
    port: { type: 'string', default: '4173' },
    super: { type: 'boolean' },
    realistic: { type: 'boolean' },
    edge: { type: 'boolean' },
    legacy: { type: 'boolean' },
    fresh: { type: 'boolean' },
    'quiet-cluster': { type: 'boolean' },
    dev: { type: 'boolean' },
  });
  if (values.help) return 'help';
  const port = portOf(values.port, startUsage);
  const [topology = 'one', another] = (['super', 'realistic', 'edge'] as const).filter((name) => values[name]);
  if (another !== undefined) throw new Error(`choose either --${topology} or --${another}\n\n${startUsage}`);
  return {
    port,
    topology,
    fresh: values.fresh === true,
    hasTraffic: values['quiet-cluster'] !== true,
    hasStreaming: values.legacy === true,
    isDev: values.dev === true,
  };
}

/** @returns throws with the problem and the usage text */
export function embedOptions(words: readonly string[]): { port: number; isStatic: boolean } | 'help' {
  const { values } = parse(words, embedUsage, {
    help: { type: 'boolean', short: 'h' },
    port: { type: 'string', default: '4180' },
    static: { type: 'boolean' },
  });
  return values.help ? 'help' : { port: portOf(values.port, embedUsage), isStatic: values.static === true };
}

function portOf(text: string, usage: string) {
  const port = wholeNumber(text, 0, 65_535);
  if (port === undefined) throw new Error(`--port needs a number from 0 to 65535, not ${text}\n\n${usage}`);
  return port;
}

export type Command =
  | { action: Action; server?: string; fault?: undefined }
  | { action: 'cause' | 'mend'; fault: FaultName; server?: undefined };

/** @returns throws with the problem and the usage text */
export function clusterCommand(words: readonly string[]): { command: Command; demo: number | undefined } | 'help' {
  const { values, positionals } = parse(words, clusterUsage, {
    help: { type: 'boolean', short: 'h' },
    demo: { type: 'string' },
  });
  const [word, server, ...rest] = positionals;
  if (values.help || word === undefined) return 'help';
  const action = actions.find((name) => name === word);
  const refuse = (text: string): never => {
    throw new Error(`${text}\n\n${clusterUsage}`);
  };
  const demo = values.demo === undefined ? undefined : wholeNumber(values.demo, 1, 99);
  if (values.demo !== undefined && demo === undefined) return refuse(`--demo needs a number, not ${values.demo}`);
  if (word === 'cause' || word === 'mend') {
    const fault = faultNames.find((name) => name === server);
    if (fault === undefined || rest.length > 0) return refuse(`${word} needs one of: ${faultNames.join(', ')}`);
    return { command: { action: word, fault }, demo };
  }
  if (action === undefined) return refuse(`there is no action ${word}`);
  const wantsServer = action !== 'status' && action !== 'reset' && action !== 'faults';
  if (wantsServer && server === undefined)
    return refuse(`${action} needs a server, such as: npm run cluster -- ${action} n3`);
  if (!wantsServer && server !== undefined) return refuse(`${action} is for all servers, not for ${server}`);
  if (rest.length > 0) return refuse(`one server at a time, not ${[server, ...rest].join(' and ')}`);
  return { command: { action, ...(server === undefined ? {} : { server }) }, demo };
}

function parse<T extends ParseArgsOptionsConfig>(words: readonly string[], usage: string, options: T) {
  try {
    return parseArgs({ args: [...words], options, allowPositionals: usage === clusterUsage });
  } catch (error) {
    // The first sentence states the error; the rest covers a rare case.
    const [sentence = ''] = (error as Error).message.split('. ');
    throw new Error(`${sentence.replace(/\.$/, '')}\n\n${usage}`, { cause: error });
  }
}

function wholeNumber(text: string, least: number, most: number) {
  const number = /^\d{1,5}$/.test(text) ? Number(text) : NaN;
  return number >= least && number <= most ? number : undefined;
}
