import { signInFields } from '../../domain/session/access/read-credentials';
import { err, ok, type Result } from '../../lib/result';
import { isToken } from '../../transport/subject';
import type { StartFailure } from '../failure';
import { emptyContext, readContext, type ContextFields, type ContextFile } from './contexts';
import { serverUrls, type ServerUrls, type UrlSecret } from './server-urls';
import type { TargetFlags } from './target';

/** Where the settings of a target come from. Fixed at the start, so selecting another context later changes nothing. */
export interface SettingSources {
  readonly context: ContextFile | null;
  readonly flags: TargetFlags;
  /** The `NATS_…` variables that count. */
  readonly variables: NodeJS.ProcessEnv;
}

/** The context, overridden by variables and then by flags. Files that it names have not been read. */
export interface TargetSettings {
  readonly fields: ContextFields;
  readonly addresses: ServerUrls['addresses'];
  readonly notes: readonly string[];
}

type Overrides = { readonly [Name in keyof ContextFields]?: ContextFields[Name] | undefined };

export function readSettings({ context, flags, variables }: SettingSources): Result<TargetSettings, StartFailure> {
  const saved = context === null ? ok(emptyContext) : readContext(context);
  if (!saved.ok) return saved;
  const source = flags.server ? '--server' : variables['NATS_URL'] ? 'NATS_URL' : `the context "${context?.name}"`;
  const urls = serverUrls(flags.server || variables['NATS_URL'] || saved.value.url || '127.0.0.1', source);
  if (!urls.ok) return urls;
  const { addresses, secret } = urls.value;
  const inArgument =
    (flags.server && secret !== null) || [flags.creds, flags.nkey].some((file) => file?.startsWith('data:'));
  if (inArgument) {
    return err({
      problem: 'An argument contains credentials, which other users of this machine can see in the list of processes.',
      next: 'Remove them, and use --user with --password-file, --token-file, --creds FILE or a nats context.',
    });
  }
  const layers = [fromUrl(secret, saved.value), fromVariables(variables, flags), fromFlags(flags)];
  const fields = layers.reduce(override, saved.value);
  const failure = unusable(fields, flags);
  if (failure !== null) return err(failure);
  const redirected = context !== null && source === 'NATS_URL';
  const notes = [
    ...(redirected ? ['The url of the context is ignored, because NATS_URL is set.'] : []),
    ...ignored(fields),
  ];
  return ok({ fields, addresses, notes });
}

/** A way to sign in replaces the one below it. Otherwise a context's user would win over `--creds`. */
function override(fields: ContextFields, overrides: Overrides): ContextFields {
  const given = Object.entries(overrides).filter(([, value]) => value);
  const replaced = signInFields.some((name) => overrides[name]) ? signInFields.map((name) => [name, ''] as const) : [];
  return { ...fields, ...Object.fromEntries([...replaced, ...given]) };
}

/** A server that asks for a key does not look at the credentials in a URL. */
function fromUrl(secret: UrlSecret | null, { creds, nkey, user_jwt }: ContextFields): Overrides {
  if (secret === null || creds || nkey || user_jwt) return {};
  return secret.password === '' ? { token: secret.user } : secret;
}

/** natscli 0.5.1, `nats/main.go` and `loadContext` in `cli/util.go`, where a user without a password is a token. */
function fromVariables(env: NodeJS.ProcessEnv, flags: TargetFlags): Overrides {
  const hasPassword = env['NATS_PASSWORD'] || flags['password-file'];
  return {
    user: hasPassword ? env['NATS_USER'] : undefined,
    password: env['NATS_PASSWORD'],
    token: env['NATS_TOKEN'] || (hasPassword ? undefined : env['NATS_USER']),
    creds: env['NATS_CREDS'],
    nkey: env['NATS_NKEY'],
    user_jwt: env['NATS_JWT'],
    user_seed: env['NATS_SEED'],
    ca: env['NATS_CA'],
    cert: env['NATS_CERT'],
    key: env['NATS_KEY'],
    socks_proxy: env['NATS_SOCKS_PROXY'],
  };
}

function fromFlags(flags: TargetFlags): Overrides {
  const reference = (path: string | undefined) => path && `file://${path}`;
  return {
    user: flags.user,
    password: reference(flags['password-file']),
    token: reference(flags['token-file']),
    creds: flags.creds,
    nkey: flags.nkey,
    ca: flags.tlsca,
    cert: flags.tlscert,
    key: flags.tlskey,
    tls_first: flags.tlsfirst,
    inbox_prefix: flags['inbox-prefix'],
  };
}

/** Settings with which connecting would be wrong or cannot work. */
function unusable(fields: ContextFields, flags: TargetFlags): StartFailure | null {
  if (fields.nsc) {
    return {
      problem: 'The context gets its credentials from nsc, which Conclave does not run.',
      next: 'Write them to a file with "nsc generate creds --account SYS --name USER > sys.creds", and use --server with --creds.',
    };
  }
  if (fields.socks_proxy) {
    return {
      problem: 'A SOCKS proxy is set (socks_proxy or NATS_SOCKS_PROXY), and Conclave cannot connect through one.',
      next: 'Forward a port instead, for example with "ssh -L 4222:HOST:4222", and use --server nats://127.0.0.1:4222.',
    };
  }
  if (flags.user && !fields.password) {
    return {
      problem: '--user is given without a password.',
      next: 'Add --password-file FILE, or set NATS_PASSWORD. For a token, use --token-file FILE.',
    };
  }
  if (flags['password-file'] && !fields.user) {
    return { problem: '--password-file is given without a user.', next: 'Add --user NAME.' };
  }
  if (fields.inbox_prefix && !fields.inbox_prefix.split('.').every(isToken)) {
    return {
      problem: `The inbox prefix "${fields.inbox_prefix}" is not a subject.`,
      next: 'Write it without wildcards, spaces or a final dot: for _INBOX_ada.> use _INBOX_ada.',
    };
  }
  return null;
}

function ignored(fields: ContextFields): readonly string[] {
  const [used, ...unused] = signInFields.filter((name) => fields[name]);
  const prefixes = (['jetstream_api_prefix', 'jetstream_event_prefix'] as const).filter((name) => fields[name]);
  return [
    ...unused.map(
      (name) => `The setting ${name} is ignored, because Conclave signs in one way only and ${used} is set.`,
    ),
    ...prefixes.map(
      (name) => `The setting ${name} is ignored, because Conclave uses the system account's own subjects.`,
    ),
    ...(fields.windows_cert_store
      ? ['The Windows certificate store is ignored: export the certificate and use --tlscert and --tlskey.']
      : []),
  ];
}
