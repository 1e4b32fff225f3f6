import type { SharedSecret } from '#domain/session/access/credentials.ts';
import type { JetStreamAddress } from '#domain/session/access/jetstream-address.ts';
import { holdsJwt, signInFields } from '#domain/session/access/read-credentials.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isToken } from '#transport/subject.ts';
import type { StartFailure } from '#service/failure.ts';
import { emptyContext, readContext, type ContextFields, type ContextFile } from './contexts.ts';
import { defaultServer, serverUrls, type ServerUrls } from './server-urls.ts';
import type { TargetFlags } from './target.ts';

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
  /** The credentials in the URL, if they are sent with a JWT. Otherwise they are among the fields. */
  readonly besideJwt: SharedSecret | null;
  /** The settings with the context's NKey, if the credentials in the URL have displaced it. */
  readonly withNkey: ContextFields | null;
  readonly jetStream: JetStreamAddress;
  readonly addresses: ServerUrls['addresses'];
  readonly notes: readonly string[];
}

type Overrides = { readonly [Name in keyof ContextFields]?: ContextFields[Name] | undefined };

export function readSettings({ context, flags, variables }: SettingSources): Result<TargetSettings, StartFailure> {
  const saved = context === null ? ok(emptyContext) : readContext(context);
  if (!saved.ok) return saved;
  const source = flags.server ? '--server' : variables['NATS_URL'] ? 'NATS_URL' : `the context "${context?.name}"`;
  const urls = serverUrls(flags.server || variables['NATS_URL'] || saved.value.url || defaultServer, source);
  if (!urls.ok) return urls;
  const { addresses, secret } = urls.value;
  const inArgument =
    (flags.server && secret !== null) || [flags.creds, flags.nkey].some((file) => file?.startsWith('data:'));
  if (inArgument) {
    return err({
      problem: 'An argument contains credentials, which other users of this machine can see in the list of processes.',
      next: 'Remove them, and use --user with --password-file, --token-file, --creds FILE, NATS_URL or a nats context.',
    });
  }
  const layers = [fromVariables(variables, flags), fromFlags(flags)];
  const { usable, malformed } = withoutMalformedPlace(saved.value);
  const { fields, besideJwt, withNkey, dropped } = combine(usable, secret, layers);
  const jetStream = jetStreamOf(fields);
  const failure = unusable(fields, flags) ?? badSubject(fields.inbox_prefix, jetStream);
  if (failure !== null) return err(failure);
  const redirected = context !== null && source === 'NATS_URL';
  const notes = [
    ...(redirected ? ['The url of the context is ignored, because NATS_URL is set.'] : []),
    ...dropped,
    ...(withNkey === null ? [] : [nkeyIsTried]),
    ...malformed,
    ...ignored(fields),
  ];
  return ok({ fields, besideJwt, withNkey, jetStream, addresses, notes });
}

/** A way to sign in replaces the one below it. Otherwise a context's user would win over `--creds`. A token stays. */
function override(fields: ContextFields, overrides: Overrides): ContextFields {
  const given = Object.entries(overrides).filter(([, value]) => value);
  const replaced = signInFields.some((name) => overrides[name]) ? signInFields.map((name) => [name, ''] as const) : [];
  return { ...fields, ...Object.fromEntries([...replaced, ...given]) };
}

/** The credentials in a URL go beside a JWT. Otherwise they replace the context's, and the layers override them. */
function combine(saved: ContextFields, secret: SharedSecret | null, layers: readonly Overrides[]) {
  const named = layers.reduce(override, saved);
  if (secret === null) return { fields: named, besideJwt: null, withNkey: null, dropped: [] };
  const besideJwt = holdsJwt(signInFields.find((name) => named[name])) ? secret : null;
  const { kind, ...inUrl } = secret;
  const none = { user: '', password: '', creds: '', nkey: '', user_jwt: '', token: '' };
  const fields = besideJwt ? { ...named, token: '' } : layers.reduce(override, { ...saved, ...none, ...inUrl });
  const dropped = [...signInFields, 'token' as const]
    .filter((name) => named[name] && named[name] !== fields[name])
    .map((name) => `The setting ${name} is ignored, because the URL contains credentials.`);
  const isSent = besideJwt !== null || (kind === 'token' ? fields.token === secret.token : fields.user === secret.user);
  const overridden = `The ${kind === 'token' ? kind : 'user'} in the URL is ignored, because an option or a variable overrides it.`;
  const withNkey = named.nkey !== '' && fields.nkey === '' ? { ...named, user: '', creds: '' } : null;
  return { fields, besideJwt, withNkey, dropped: isSent ? dropped : [...dropped, overridden] };
}

const nkeyIsTried =
  'If a server rejects the credentials in the URL, Conclave tries the NKey. Remove whichever of the two is out of date.';

/** A system user needs none of these settings of a context, so a malformed one must not stop the start. */
function withoutMalformedPlace(saved: ContextFields) {
  const faults = (['jetstream_domain', 'jetstream_api_prefix', 'jetstream_event_prefix'] as const).flatMap((name) => {
    const fault = badSubject('', jetStreamOf({ ...emptyContext, [name]: saved[name] }));
    return fault === null ? [] : [{ name, ...fault }];
  });
  const usable: ContextFields = { ...saved, ...Object.fromEntries(faults.map(({ name }) => [name, ''])) };
  const malformed = faults.map(
    ({ name, problem, next }) =>
      `${problem} The setting ${name} is ignored, so an ordinary user gets what the account has without it. ${next}`,
  );
  return { usable, malformed };
}

/** A domain wins over an API prefix (jsm.go 0.5.1, `APISubject`). nats.go accepts that prefix with a final dot. */
function jetStreamOf(fields: ContextFields): JetStreamAddress {
  const domain = fields.jetstream_domain || null;
  const apiPrefix = fields.jetstream_api_prefix.replace(/(?<=.)\.$/, '') || null;
  return { domain, apiPrefix: domain === null ? apiPrefix : null, eventPrefix: fields.jetstream_event_prefix || null };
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
    jetstream_domain: flags['js-domain'],
    jetstream_api_prefix: flags['js-api-prefix'],
    jetstream_event_prefix: flags['js-event-prefix'],
  };
}

/** Settings with which connecting would be wrong or cannot work. */
function unusable(fields: ContextFields, flags: TargetFlags): StartFailure | null {
  if (fields.nsc) {
    return {
      problem: 'The context gets its credentials from nsc, which Conclave does not run.',
      next: 'Write them to a file with "nsc generate creds --account ACCOUNT --name USER > user.creds", and use --server with --creds.',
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
  return null;
}

function badSubject(inboxPrefix: string, { domain, apiPrefix, eventPrefix }: JetStreamAddress): StartFailure | null {
  if (domain !== null && !isToken(domain)) {
    return {
      problem: `"${domain}" is not the name of a JetStream domain.`,
      next: 'Write it without dots, wildcards or spaces: for $JS.hub.API use hub.',
    };
  }
  const prefixes = [
    { what: 'inbox', prefix: inboxPrefix, example: '_INBOX_ada' },
    { what: 'JetStream API', prefix: apiPrefix, example: 'JS.orders.API' },
    { what: 'JetStream event', prefix: eventPrefix, example: 'JS.orders.EVENT' },
  ];
  const bad = prefixes.find(({ prefix }) => prefix && !prefix.split('.').every(isToken));
  if (bad === undefined) return null;
  return {
    problem: `The ${bad.what} prefix "${bad.prefix}" is not a subject.`,
    next: `Write it without wildcards, spaces or a final dot: for ${bad.example}.> use ${bad.example}.`,
  };
}

function ignored(fields: ContextFields): readonly string[] {
  const [used, ...unused] = signInFields.filter((name) => fields[name]);
  return [
    ...unused.map((name) => `The setting ${name} is ignored, as in the nats CLI, because ${used} is set.`),
    ...(used === 'user' && unused.some(holdsJwt)
      ? ['To send a user and a password beside a JWT, put them into NATS_URL or the url of the context.']
      : []),
    ...(fields.jetstream_domain && fields.jetstream_api_prefix
      ? ['The JetStream API prefix is ignored, as in the nats CLI, because a domain is set.']
      : []),
    ...(fields.windows_cert_store
      ? ['The Windows certificate store is ignored: export the certificate and use --tlscert and --tlskey.']
      : []),
  ];
}
