import { streamingOrigins } from '#domain/session/installation/streaming-setting.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from './failure.ts';
import { framePath, sdkPath, securityHeaders } from './http/headers.ts';
import { readConfigFile } from './settings.ts';

type HeaderSet = Readonly<Record<string, string>>;
/** Prints the headers of all responses, and those of the files that have others. */
type Printer = (usual: HeaderSet, special: readonly (readonly [path: string, headers: HeaderSet])[]) => string[];

const printers = { nginx: forNginx, caddy: forCaddy } as const satisfies Record<string, Printer>;

/** `conclave headers …`. */
export interface HeadersCommand {
  readonly kind: 'headers';
  readonly webServer: keyof typeof printers;
}

const example = 'For example: conclave headers nginx --config /srv/conclave/config.json';

/** `null` if the words are another command. */
export function readHeadersCommand(words: readonly string[]): Result<HeadersCommand, StartFailure> | null {
  const [kind, webServer, ...rest] = words;
  if (kind !== 'headers') return null;
  if ((webServer === 'nginx' || webServer === 'caddy') && rest.length === 0) return ok({ kind, webServer });
  return err({ problem: '"conclave headers" takes nginx or caddy.', next: example });
}

/** The security headers for static hosting, as a file for the web server to include. */
export function printHeaders(
  { webServer }: HeadersCommand,
  configFiles: readonly string[],
  warn: (text: string) => void,
): Result<string, StartFailure> {
  const [file] = configFiles;
  if (file === undefined || configFiles.length > 1)
    return err({ problem: 'Name the config.json of the pages with --config, once.', next: example });
  const config = readConfigFile(file, warn);
  if (!config.ok) return config;
  const listed = config.value.servers.flatMap(({ urls }) => urls).map(socketOrigin);
  if (!listed.every((origin) => origin !== null))
    return err({
      problem: `A URL in "servers" of ${file} cannot be put into a policy.`,
      next: 'Write each as wss://HOST:PORT, with a host name or an IPv4 address.',
    });
  const streaming = streamingOrigins(config.value.streaming);
  if (!streaming.every(fitsPolicy))
    return err({
      problem: `A URL in "streaming" of ${file} cannot be put into a policy.`,
      next: 'Write each with a host name or an IPv4 address.',
    });
  if (listed.length === 0) warn(`${file} lists no servers, so the pages may connect to any wss:// address.`);
  const wsOrigins = listed.length === 0 ? ['wss:'] : [...new Set(listed)];
  const options = { wsOrigins, streamingOrigins: streaming, frameOrigins: config.value.embed.origins };
  const special = [framePath, sdkPath].map((path) => [path, securityHeaders(options, path)] as const);
  const title = `# From "conclave headers ${webServer}". Run it again after changing "servers", "streaming" or "embed" in config.json.`;
  return ok([title, ...printers[webServer](securityHeaders(options), special)].join('\n'));
}

function socketOrigin(url: string): string | null {
  const origin = URL.canParse(url) ? new URL(url).origin : '';
  return origin.startsWith('ws') && fitsPolicy(origin) ? origin : null;
}

function fitsPolicy(origin: string): boolean {
  return /^[a-z]+:\/\/[a-z\d.-]+(:\d+)?$/.test(origin);
}

/** A location with an `add_header` of its own inherits none. */
function forNginx(...[usual, special]: Parameters<Printer>): string[] {
  const lines = (headers: HeaderSet) =>
    Object.entries(headers).map(([name, value]) => `add_header ${name} "${value}" always;`);
  return [
    ...lines(usual),
    ...special.flatMap(([path, headers]) =>
      block(`location ~ ${path.replace('.', String.raw`\.`)}$`, lines({ ...headers, 'Cache-Control': 'no-cache' })),
    ),
  ];
}

/** Only in a `route` does Caddy keep the order, so that a file's own headers replace the usual ones. */
function forCaddy(...[usual, special]: Parameters<Printer>): string[] {
  const lines = (headers: HeaderSet, before: HeaderSet) =>
    Object.keys({ ...before, ...headers })
      .filter((name) => headers[name] !== before[name])
      .map((name) => (headers[name] === undefined ? `-${name}` : `${name} "${headers[name]}"`));
  const own = special.flatMap(([path, headers]) => block(`header ${path}`, lines(headers, usual)));
  return block('route', [...block('header', lines(usual, {})), ...own]);
}

function block(head: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`${head} {`, ...lines.map((line) => `  ${line}`), '}'];
}
