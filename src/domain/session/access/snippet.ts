import type { AccountId } from '../../base/ids';
import { shellArgument } from '../../base/shell';
import { isToken } from '../../base/token';
import { isDefaultAccount, isPublicKey } from './account-route';

/** What gives the system account access to the API of another one. */
export type AccessSnippet =
  /** For the configuration file of every server. */
  | { readonly kind: 'configuration'; readonly text: string }
  /** Operator mode: commands that sign both accounts anew. */
  | { readonly kind: 'nsc'; readonly text: string };

export interface SnippetFacts {
  readonly account: AccountId;
  readonly name: string;
  /** `{account}.$JS.API`, as this installation looks for it. */
  readonly pattern: string;
  /** Account of the login, `$SYS` unless it has another name; a public key in operator mode. */
  readonly system: string;
}

/**
 * Tried on 2.10.27 and 2.15.3, in configuration files and in JWTs. `null`: the default account cannot be imported, nor can one
 * whose name no prefix can hold; in operator mode that has its key instead.
 */
export function accessSnippet({ account, name, pattern, system }: SnippetFacts): AccessSnippet | null {
  const to = (token: string) => `${pattern.replaceAll('{account}', token)}.>`;
  if (isPublicKey(account))
    return { kind: 'nsc', text: nscCommands(account, system, to(isToken(name) ? name : account)) };
  if (isDefaultAccount(account) || !isToken(account)) return null;
  return { kind: 'configuration', text: configuration(account, system, to(account)) };
}

/** The system account as `nsc` knows it, whatever it is called there: the commands that follow name it `$SYS`. */
export const nscSystemAccountLookup = `SYS=$(nsc describe operator --field nats.system_account | tr -d '"')`;

/**
 * What keeps those without a login out of the default account, whose streams stay where they are: users of its own, beside
 * those of the system account. Tried on 2.10.27 and 2.15.1; a password is best written as `nats server passwd` makes it.
 */
export const disableAnonymousSnippet = `# beside accounts, in every server, then restart or reload
authorization {
  users: [
    { user: "app", password: "$2a$11$..." }
  ]
}
# and without any no_auth_user`;

function configuration(account: string, system: string, to: string): string {
  return `accounts {
  ${nameText(account)} {
    # beside what is there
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

/** Before a block a name ends at the next mark of its kind, and has no escapes; within one it is read as JSON is. */
function nameText(name: string): string {
  return name.includes('"') ? `'${name}'` : `"${name}"`;
}

/** `nsc` takes public keys for accounts, too, and those need no quotation marks. */
function nscCommands(account: string, system: string, to: string): string {
  const isKnown = isPublicKey(system);
  return [
    `nsc add export --account ${account} --service --subject '$JS.API.>' --response-type Stream`,
    ...(isKnown ? [] : [nscSystemAccountLookup]),
    `nsc add import --account ${isKnown ? system : '"$SYS"'} --service --src-account ${account} --remote-subject '$JS.API.>' --local-subject ${shellArgument(to)}`,
    'nsc push --all',
  ].join('\n');
}
