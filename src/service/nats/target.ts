import type { Credentials } from '#domain/session/access/credentials.ts';
import type { JetStreamAddress } from '#domain/session/access/jetstream-address.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { findContext, howToName, selectedContext, type ContextFile } from './contexts.ts';
import { defaultServer, serverUrls, type ServerUrls } from './server-urls.ts';
import { readSettings, type SettingSources } from './settings.ts';
import { readSignIn } from './sign-in.ts';
import { readTlsFiles, type TlsFiles } from './tls-files.ts';

export interface TargetFlags {
  readonly context?: string | undefined;
  readonly server?: string | undefined;
  readonly creds?: string | undefined;
  readonly nkey?: string | undefined;
  readonly user?: string | undefined;
  readonly 'password-file'?: string | undefined;
  readonly 'token-file'?: string | undefined;
  readonly tlsca?: string | undefined;
  readonly tlscert?: string | undefined;
  readonly tlskey?: string | undefined;
  readonly tlsfirst?: boolean | undefined;
  readonly 'inbox-prefix'?: string | undefined;
  readonly 'js-domain'?: string | undefined;
  readonly 'js-api-prefix'?: string | undefined;
  readonly 'js-event-prefix'?: string | undefined;
}

/** Which servers the service connects to, and as whom. */
export interface NatsTarget {
  /** The context's name, or else `host_port` of the first server. Names the default state folder. */
  readonly name: string;
  /** Always true in a service with several clusters. */
  readonly hasContext: boolean;
  /** Advice on naming a server or a context; `null` if one is named. */
  readonly howToName: string | null;
  /** As it was at the start. */
  readonly signIn: {
    readonly urls: readonly string[];
    readonly credentials: Credentials;
    readonly inboxPrefix: string | null;
    readonly jetStream: JetStreamAddress;
  };
  readonly domain: string | null;
  /** What is ignored, one sentence each. */
  readonly notes: readonly string[];
  readonly addresses: ServerUrls['addresses'];
  /**
   * Reads the context and its files as they are now.
   * @param credentials used instead of the target's own
   */
  readonly read: (credentials?: Credentials) => Result<TargetAccess, StartFailure>;
}

/** What one dial needs. */
export interface TargetAccess {
  readonly credentials: Credentials;
  /** To try if those are rejected. */
  readonly fallback: Credentials | null;
  readonly tls: TlsFiles;
  readonly tlsFirst: boolean;
}

/** The {@link NatsTarget.name}, without reading any credentials. */
export function targetName(flags: TargetFlags, env: NodeJS.ProcessEnv): Result<string, StartFailure> {
  const context = contextOf(flags, env);
  if (!context.ok) return context;
  if (context.value !== null) return ok(context.value.name);
  const urls = serverUrls(flags.server || env['NATS_URL'] || defaultServer, flags.server ? '--server' : 'NATS_URL');
  return urls.ok ? ok(nameOf(urls.value.addresses)) : urls;
}

export function resolveTarget(flags: TargetFlags, env: NodeJS.ProcessEnv): Result<NatsTarget, StartFailure> {
  const context = contextOf(flags, env);
  return context.ok ? targetOf({ context: context.value, flags, variables: env }, env) : context;
}

/** Only the context counts: the `NATS_…` variables describe the main target. */
export function resolveAccountTarget(context: string, env: NodeJS.ProcessEnv): Result<NatsTarget, StartFailure> {
  const found = findContext(context, env);
  return found.ok ? targetOf({ context: found.value, flags: {}, variables: {} }, env) : found;
}

/** Unlike the CLI, never sends the credentials of a context that merely happens to be selected to another server. */
function contextOf(flags: TargetFlags, env: NodeJS.ProcessEnv): Result<ContextFile | null, StartFailure> {
  if (flags.context) return findContext(flags.context, env);
  if (flags.server) return ok(null);
  if (env['NATS_CONTEXT']) return findContext(env['NATS_CONTEXT'], env);
  return env['NATS_URL'] ? ok(null) : selectedContext(env);
}

function nameOf([{ host, port }]: ServerUrls['addresses']): string {
  return `${host.replaceAll(/[^\w.-]/g, '-')}_${port}`;
}

function targetOf(sources: SettingSources, env: NodeJS.ProcessEnv): Result<NatsTarget, StartFailure> {
  const settings = readSettings(sources);
  if (!settings.ok) return settings;
  const { fields, jetStream, addresses, notes } = settings.value;
  const name = sources.context?.name ?? nameOf(addresses);
  const read: NatsTarget['read'] = (given) => {
    const now = readSettings(sources);
    if (!now.ok) return now;
    // The credentials of another cluster must not go to this one.
    if (!now.value.addresses.some(({ listener }) => addresses.some((first) => first.listener === listener))) {
      return err({ problem: `The context "${name}" now names other servers.`, next: 'Restart Conclave to use them.' });
    }
    const credentials = given === undefined ? readSignIn(now.value, env) : ok(given);
    if (!credentials.ok) return credentials;
    const tls = readTlsFiles(now.value.fields, env);
    if (!tls.ok) return tls;
    const { withNkey } = now.value;
    const nkey = given === undefined && withNkey !== null ? readSignIn({ ...now.value, fields: withNkey }, env) : null;
    const fallback = nkey?.ok === true ? nkey.value : null;
    return ok({ credentials: credentials.value, fallback, tls: tls.value, tlsFirst: now.value.fields.tls_first });
  };
  const access = read();
  if (!access.ok) return access;
  const urls = addresses.map(({ url }) => url);
  const signIn = { urls, credentials: access.value.credentials, inboxPrefix: fields.inbox_prefix || null, jetStream };
  const hasContext = sources.context !== null;
  const advice = hasContext || sources.flags.server || sources.variables['NATS_URL'] ? null : howToName(env);
  return ok({ name, hasContext, howToName: advice, signIn, domain: jetStream.domain, notes, addresses, read });
}
