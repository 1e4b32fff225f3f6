import { existsSync } from 'node:fs';
import { err, ok, type Result } from '#lib/result.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { hashToken, newToken, passwordFile, tokensFile, type Credential } from './credentials.ts';
import { editFile } from './edit-file.ts';
import { readEntryFile, type EntryFile } from './entry-file.ts';
import { isName, nameRule } from './grant.ts';
import { lineRolesText, type LineRoles } from './line-roles.ts';
import { readAccount, readRole } from './options.ts';
import { hashPassword } from './password-hash.ts';
import { rolesAfter } from './role-change.ts';

const kinds = {
  user: { flag: 'auth-passwords', format: passwordFile },
  token: { flag: 'auth-tokens', format: tokensFile },
} as const;
const verbs = { add: 'Added', change: 'Changed', remove: 'Removed' } as const;

/** `conclave user …` or `conclave token …`. */
export interface PeopleCommand {
  readonly kind: keyof typeof kinds;
  readonly verb: keyof typeof verbs;
  readonly name: string;
}

export interface PeopleDeps {
  readonly readPassword: () => Promise<Result<string, StartFailure>>;
  /** For what is not the command's result, so that a new token can be piped on alone. */
  readonly note: (text: string) => void;
}

/** `null` if the words are another command. No message quotes a word, because one may be a password. */
export function readPeopleCommand(words: readonly string[]): Result<PeopleCommand, StartFailure> | null {
  const [kind, verb, name, ...rest] = words;
  if (kind !== 'user' && kind !== 'token') return null;
  if ((verb !== 'add' && verb !== 'change' && verb !== 'remove') || name === undefined || rest.length > 0)
    return err({
      problem: `"conclave ${kind}" takes add, change or remove, and one name. A password or token is never an argument.`,
      next: `For example: conclave ${kind} add alice --role operator --${kinds[kind].flag} FILE`,
    });
  if (!isName(name)) return err({ problem: 'This name cannot be used.', next: nameRule });
  return ok({ kind, verb, name: name.normalize() });
}

/** `change` sets the role and account that are given, and without either a new password or token. Returns what to print. */
export async function runPeopleCommand(
  command: PeopleCommand,
  flags: ServiceFlags,
  { readPassword, note }: PeopleDeps,
): Promise<Result<string, StartFailure>> {
  const { kind, verb, name } = command;
  const { flag, format } = kinds[kind];
  const path = flags[flag];
  if (path === undefined)
    return err({ problem: `Name the ${format.what} with --${flag} FILE.`, next: 'The service takes the same option.' });
  const role = verb === 'add' || flags.role !== undefined ? readRole(flags.role) : ok(undefined);
  if (!role.ok) return role;
  const tenant = readAccount(flags.account);
  if (!tenant.ok) return tenant;
  const rights = { ...(role.value && { role: role.value }), ...tenant.value };
  const change = { verb, rights, cluster: flags.cluster?.normalize() ?? null };
  const edit = (hash?: string) => {
    const file = readFor(command, path);
    if (!file.ok) return file;
    const roles = rolesAfter(file.value.entries.get(name)?.roles ?? new Map(), change);
    return roles.ok ? ok(withLine(file.value, name, roles.value, hash)) : roles;
  };
  // Before a password is typed in vain.
  const checked = edit();
  if (!checked.ok) return checked;
  const needsSecret = verb === 'add' || (verb === 'change' && Object.keys(rights).length === 0);
  const secret = needsSecret ? await newSecret(kind, readPassword) : ok(undefined);
  if (!secret.ok) return secret;
  const edited = await editFile(path, () => edit(secret.value?.hash));
  if (!edited.ok) return edited;
  const done = `${verbs[verb]} ${name}${change.cluster === null ? '' : ` in ${change.cluster}`}. A service with ${path} applies this at once.`;
  if (secret.value?.token === undefined) return ok(done);
  note(`${done} The token is shown only now:`);
  return ok(secret.value.token);
}

async function newSecret(
  kind: PeopleCommand['kind'],
  readPassword: PeopleDeps['readPassword'],
): Promise<Result<{ readonly hash: string; readonly token?: string }, StartFailure>> {
  if (kind === 'token') {
    const token = newToken();
    return ok({ token, hash: hashToken(token) });
  }
  const password = await readPassword();
  return password.ok ? ok({ hash: await hashPassword(password.value) }) : password;
}

function readFor({ kind, verb, name }: PeopleCommand, path: string): Result<EntryFile<Credential>, StartFailure> {
  if (verb === 'add' && !existsSync(path)) return ok({ lines: [], entries: new Map(), places: new Map() });
  const file = readEntryFile(path, kinds[kind].format);
  if (!file.ok || file.value.entries.has(name) !== (verb === 'add')) return file;
  return verb === 'add'
    ? err({ problem: `${path} has this name already.`, next: `Use "conclave ${kind} change", or another name.` })
    : err({
        problem: `${path} does not have this name.`,
        next: 'Look it up in the file. Upper and lower case differ.',
      });
}

/** Without roles, the line is removed. */
function withLine(
  { lines, entries, places }: EntryFile<Credential>,
  name: string,
  roles: LineRoles,
  hash: string | undefined,
): string {
  const [earlier, at = lines.length] = [entries.get(name), places.get(name)];
  const comment = /\s+#.*/.exec(lines[at] ?? '')?.[0] ?? '';
  const line = `${[name, lineRolesText(roles), hash ?? earlier?.hash].join(':')}${comment}`;
  const changed = [...lines.slice(0, at), ...(roles.size === 0 ? [] : [line]), ...lines.slice(at + 1)];
  return changed.map((one) => `${one}\n`).join('');
}
