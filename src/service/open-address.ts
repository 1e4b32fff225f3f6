import { access, constants, stat, statfs } from 'node:fs/promises';
import { err, ok, type Result } from '#lib/result.ts';
import { isName, nameRule, ownerGrant, type Grant } from './access/grant.ts';
import { readAccount, readRole } from './access/options.ts';
import { addressWithCode, oneTimeCodes } from './access/secrets.ts';
import { homeOf } from './clusters/cluster-folders.ts';
import { splitLabel } from './clusters/labels.ts';
import type { StateLocation } from './clusters/service-state.ts';
import type { ServiceFlags } from './command-line.ts';
import type { StartFailure } from './failure.ts';
import { namingServer } from './monitoring/read-monitors.ts';
import { targetName } from './nats/target.ts';
import { unusable } from './state/failures.ts';
import { isDiskFault } from './state/files.ts';
import { handOver } from './state/hand-over.ts';
import { putFile } from './state/put-file.ts';
import { defaultStateFolder, runningAt } from './state/state-folder.ts';

/** `conclave open`: a new one-time address of a running service. Whoever can write its state folder may have one. */
export async function openAddress(flags: ServiceFlags, env: NodeJS.ProcessEnv): Promise<Result<string, StartFailure>> {
  const owner = ownerGrant();
  const { name = owner.name } = flags;
  if (flags.name !== undefined && !isName(name)) return err({ problem: 'This name cannot be used.', next: nameRule });
  const role = readRole(flags.role ?? owner.role);
  if (!role.ok) return role;
  const tenant = readAccount(flags.account);
  if (!tenant.ok) return tenant;
  const folder = stateFolderOf(flags, env);
  if (!folder.ok) return folder;
  const url = await runningAt(folder.value);
  if (url === null) return err(await notFound(folder.value));
  const { account } = tenant.value;
  const person = { name, role: role.value };
  const grant: Grant =
    account === undefined ? { by: 'address', ...person } : { by: 'tenantAddress', ...person, account };
  const owned = await asOwnerOf(await homeOf(folder.value));
  if (!owned.ok) return owned;
  const home = owned.value;
  const save = (file: string, note: string) =>
    putFile(file, note).catch(async (error: unknown) => {
      if (!(await handOver(home, file, note))) throw error;
    });
  try {
    return ok(addressWithCode(url, await oneTimeCodes(home).issue(JSON.stringify(grant), save)));
  } catch (error) {
    return err(unusable(folder.value, error));
  }
}

/** A service that started on a failing disk has no lock yet, by which it could be found. */
async function notFound(folder: string): Promise<StartFailure> {
  const isFailing = await access(folder, constants.W_OK)
    .then(() => statfs(folder))
    .then(({ bavail, files, ffree }) => bavail === 0 || (files > 0 && ffree === 0), isDiskFault);
  if (isFailing)
    return {
      problem: `The disk of ${folder} is full or read-only. A service that has started since then cannot be found.`,
      next: 'Sign in with a password, a token or the address that the service printed, or repair the disk and try again.',
    };
  return {
    problem: `No service is running with the state folder ${folder}.`,
    next: 'Give "conclave open" the same --context, --server or --state as the service, and run it as the same user.',
  };
}

/**
 * Root continues as the owner of the folder, because the service could not read a file of root's. Returns the path to
 * use from then on: that user may not be able to pass the folders above.
 */
async function asOwnerOf(folder: string): Promise<Result<string, StartFailure>> {
  const { uid, gid } = await stat(folder);
  if (process.getuid?.() !== 0 || uid === 0) return ok(folder);
  process.chdir(folder);
  try {
    process.setgid?.(gid);
    process.setuid?.(uid);
    return ok('.');
  } catch {
    // A container may lack that capability.
    return err({
      problem: 'Root cannot continue as the owner of the state folder here.',
      next: `Run the command as that user: sudo -u '#${String(uid)}' conclave open …`,
    });
  }
}

export function stateLocation({ state }: ServiceFlags, env: NodeJS.ProcessEnv): StateLocation {
  const given = state ?? env['STATE_DIRECTORY'] ?? '';
  return given === '' ? { folderOf: (label) => defaultStateFolder(label, env) } : { given };
}

/** A folder that the service started with these flags has locked. */
export function stateFolderOf(flags: ServiceFlags, env: NodeJS.ProcessEnv): Result<string, StartFailure> {
  const location = stateLocation(flags, env);
  if ('given' in location) return ok(location.given);
  const { label, context } = splitLabel(flags.context?.[0], env);
  const server = namingServer(flags, env);
  if (!server.ok) return server;
  const name = label === null ? targetName({ ...flags, context, server: server.value }, env) : ok(label);
  return name.ok ? ok(location.folderOf(name.value)) : name;
}

/** The `conclave open` command that finds the service started with these flags. */
export function openCommand({ state, context, server }: ServiceFlags, stateFolder: string): string {
  if (state === undefined && server === undefined && context?.[0] !== undefined)
    return `conclave open --context ${quoted(context[0])}`;
  return `conclave open --state ${quoted(stateFolder)}`;
}

function quoted(word: string): string {
  return /^[\w./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
