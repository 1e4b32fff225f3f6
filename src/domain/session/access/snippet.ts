import type { AccountId } from '#domain/base/ids.ts';
import { shellArgument } from '#domain/base/shell.ts';
import { isToken } from '#domain/base/token.ts';
import { isDefaultAccount, isPublicKey } from './account-route.ts';

/** Configuration that gives the system account access to another account's API and advisories. */
export type AccessSnippet =
  /** For every server's configuration file. */
  | { readonly kind: 'configuration'; readonly text: string }
  /** Operator mode: commands that re-sign both accounts. */
  | { readonly kind: 'nsc'; readonly text: string };

export interface SnippetFacts {
  readonly account: AccountId;
  readonly name: string;
  /** This installation's prefix pattern, such as `{account}.$JS.API`. */
  readonly pattern: string;
  /** The signed-in user's account: usually `$SYS`, or a public key in operator mode. */
  readonly system: string;
  /** What is lacking. Servers reject an import that exists already. */
  readonly parts: readonly AccessPart[];
}

export type AccessPart = 'api' | 'advisories';

/** One export with its import. */
interface Share {
  readonly kind: 'service' | 'stream';
  readonly subject: string;
  readonly to: string;
}

/**
 * Tested on 2.10.27 and 2.15.3, with configuration files and JWTs. Returns `null` for accounts that cannot be imported:
 * the default account, and one whose name is not a valid token (operator mode uses its key instead).
 */
export function accessSnippet({ account, name, pattern, system, parts }: SnippetFacts): AccessSnippet | null {
  const shares = (token: string) =>
    parts.map((part): Share =>
      part === 'api'
        ? { kind: 'service', subject: '$JS.API.>', to: `${pattern.replaceAll('{account}', () => token)}.>` }
        : { kind: 'stream', subject: '$JS.EVENT.ADVISORY.>', to: `${token}.$JS.EVENT.ADVISORY.>` },
    );
  if (isPublicKey(account))
    return { kind: 'nsc', text: nscCommands(account, system, shares(isToken(name) ? name : account)) };
  if (isDefaultAccount(account) || !isToken(account)) return null;
  return { kind: 'configuration', text: configuration(account, system, shares(account)) };
}

/** Looks up the system account in `nsc`, whatever its name; the commands that follow refer to it as `$SYS`. */
export const nscSystemAccountLookup = `SYS=$(nsc describe operator --field nats.system_account | tr -d '"')`;

/** Servers take this for a bcrypt hash, which no password matches. */
export const hashPlaceholder = '$2a$11$...';

/**
 * Keeps anonymous clients out of the default account by giving it its own users, alongside the system account's. Its
 * streams stay in place. Tested on 2.10.27 and 2.15.1; hash the password with `nats server passwd`.
 */
export const disableAnonymousSnippet = `# Add this next to accounts on every server, then restart or reload.
authorization {
  users: [
    { user: "app", password: "${hashPlaceholder}" }
  ]
}
# Also remove no_auth_user, if it is set.`;

function configuration(account: string, system: string, shares: readonly Share[]): string {
  const exports = shares.map(({ kind, subject }) => {
    const responses = kind === 'service' ? ' response_type: stream,' : '';
    return `      { ${kind}: "${subject}",${responses} accounts: [${JSON.stringify(system)}] }`;
  });
  const imports = shares.flatMap(({ kind, subject, to }) => [
    `      { ${kind}: { account: ${JSON.stringify(account)}, subject: "${subject}" },`,
    `        to: ${JSON.stringify(to)} }`,
  ]);
  return `# Merge this into your accounts block: a second one would replace it.
accounts {
  ${nameText(account)} {
    # Add this to the account's existing settings.
    exports: [
${exports.join('\n')}
    ]
  }
  ${nameText(system)} {
    imports: [
${imports.join('\n')}
    ]
  }
}`;
}

/** A name before a block ends at the next matching quote and has no escapes; inside a block it is parsed like JSON. */
function nameText(name: string): string {
  return name.includes('"') ? `'${name}'` : `"${name}"`;
}

/**
 * `nsc` also accepts public keys for accounts, and those need no quoting. The export is private, which takes an
 * activation token, so that only the system account can import it.
 */
function nscCommands(account: string, system: string, shares: readonly Share[]): string {
  const isKnown = isPublicKey(system);
  const importer = isKnown ? system : '"$SYS"';
  const commands = shares.flatMap(({ kind, subject, to }) => {
    const token = `${account}.${kind === 'service' ? '' : 'advisories.'}activation`;
    const what =
      kind === 'service' ? `--service --subject '${subject}' --response-type Stream` : `--subject '${subject}'`;
    return [
      `nsc add export --account ${account} ${what} --private`,
      `nsc generate activation --account ${account} --subject '${subject}' --target-account ${importer} --output-file ${token}`,
      `nsc add import --account ${importer} --token ${token} --name ${shellArgument(to)} --local-subject ${shellArgument(to)}`,
    ];
  });
  return [...(isKnown ? [] : [nscSystemAccountLookup]), ...commands, 'nsc push --all'].join('\n');
}
