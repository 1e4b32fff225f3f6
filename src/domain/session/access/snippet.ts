import type { AccountId } from '../../base/ids';
import { shellArgument } from '../../base/shell';
import { isToken } from '../../base/token';
import { isDefaultAccount, isPublicKey } from './account-route';

/** Configuration that gives the system account access to another account's API. */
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
}

/**
 * Tested on 2.10.27 and 2.15.3, with configuration files and JWTs. Returns `null` for accounts that cannot be imported:
 * the default account, and one whose name is not a valid token (operator mode uses its key instead).
 */
export function accessSnippet({ account, name, pattern, system }: SnippetFacts): AccessSnippet | null {
  const to = (token: string) => `${pattern.replaceAll('{account}', token)}.>`;
  if (isPublicKey(account))
    return { kind: 'nsc', text: nscCommands(account, system, to(isToken(name) ? name : account)) };
  if (isDefaultAccount(account) || !isToken(account)) return null;
  return { kind: 'configuration', text: configuration(account, system, to(account)) };
}

/** Looks up the system account in `nsc`, whatever its name; the commands that follow refer to it as `$SYS`. */
export const nscSystemAccountLookup = `SYS=$(nsc describe operator --field nats.system_account | tr -d '"')`;

/**
 * Keeps anonymous clients out of the default account by giving it its own users, alongside the system account's. Its
 * streams stay in place. Tested on 2.10.27 and 2.15.1; hash the password with `nats server passwd`.
 */
export const disableAnonymousSnippet = `# Add this next to accounts on every server, then restart or reload.
authorization {
  users: [
    { user: "app", password: "$2a$11$..." }
  ]
}
# Also remove no_auth_user, if it is set.`;

function configuration(account: string, system: string, to: string): string {
  return `accounts {
  ${nameText(account)} {
    # Add this to the account's existing settings.
    exports: [
      { service: "$JS.API.>", response_type: stream, accounts: [${JSON.stringify(system)}] }
    ]
  }
  ${nameText(system)} {
    imports: [
      { service: { account: ${JSON.stringify(account)}, subject: "$JS.API.>" },
        to: ${JSON.stringify(to)} }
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
function nscCommands(account: string, system: string, to: string): string {
  const isKnown = isPublicKey(system);
  const [importer, token] = [isKnown ? system : '"$SYS"', `${account}.activation`];
  return [
    `nsc add export --account ${account} --service --subject '$JS.API.>' --response-type Stream --private`,
    ...(isKnown ? [] : [nscSystemAccountLookup]),
    `nsc generate activation --account ${account} --subject '$JS.API.>' --target-account ${importer} --output-file ${token}`,
    `nsc add import --account ${importer} --token ${token} --local-subject ${shellArgument(to)}`,
    'nsc push --all',
  ].join('\n');
}
